import BSON
import PlatformCore
import QueryLanguage
import Signatures
import SimKernel

private let callName = Parameter.string("call")

/// The methods of `traffic` for calls between services, and their caches.
extension TrafficWorld {
    static let callMethods: [SubsystemMethod<TrafficWorld>] = [
        .writes(
            "call", .scenario("the calls of a service"), [.string("name"), .options(CallSettings.options).optional],
            "Makes a service call another for each request, after its own work. The name is caller/target.",
            #""web/db", { timeout: "200ms", retries: 1 }"#
        ) { traffic, call in try traffic.addCall(call) },
        .writes(
            "cache", .byOption, [callName, .options(CacheSettings.options)],
            "Gives a call a cache, or changes it. Omitted options keep their values.",
            #""web/db", { size: 1000, ttl: "1m" }"#
        ) { traffic, call in try traffic.configureCache(call) },
        .writes("flush", .starts(.fault, "the cache"), [callName], "Empties a call's cache.", #""web/db""#) {
            traffic, call in try traffic.flushCache(call)
        },
        .reads("calls", [], "Lists all calls between services, with their caches and message queues.") { traffic, _ in
            .array(traffic.callIndices.map { .document(traffic.report(call: $0)) })
        },
    ]

    private mutating func addCall(_ arguments: Arguments) throws(CommandError) -> BSONValue {
        let name = try arguments.string(0, "the call's name")
        guard let slash = name.lastIndex(of: "/"), slash != name.startIndex, name.last != "/" else {
            throw .badValue("traffic.call needs a name of the form caller/target, such as \"web/db\".")
        }
        let caller = try place(ofService: String(name[..<slash]))
        let target = try TrafficNames.checked(String(name[slash...].dropFirst()), arguments.method)
        var client = ClientSettings(name: name, target: target, load: .open(RateSchedule(rate: 0)))
        var settings = CallSettings()
        try settings.read(try arguments.options(1), &client)
        let c = try addCall(from: caller, client, settings)
        return .document(report(call: c))
    }

    mutating func configure(call c: Int, _ options: Options) throws(CommandError) {
        var client = clients[c].settings
        var settings = clients[c].call?.settings ?? CallSettings()
        try settings.read(options, &client)
        try configure(call: c, client, settings)
    }

    private mutating func configureCache(_ arguments: Arguments) throws(CommandError) -> BSONValue {
        let c = try place(ofCall: try arguments.string(0, "the call's name"))
        let options = try arguments.options(1)
        guard clients[c].cache != nil || options.value("size") != nil else {
            throw .badValue("traffic.cache needs size, the number of entries, for a new cache.")
        }
        var settings = clients[c].cache?.settings ?? CacheSettings()
        try settings.read(options)
        try configure(cacheOf: c, settings)
        return .document(report(call: c))
    }

    private mutating func flushCache(_ arguments: Arguments) throws(CommandError) -> BSONValue {
        let c = try place(ofCall: try arguments.string(0, "the call's name"))
        guard clients[c].cache != nil else {
            throw .illegalOperation("\(clients[c].settings.name) has no cache. traffic.cache creates one.")
        }
        clients[c].cache?.flush(at: now)
        return .document(report(call: c))
    }

    func report(call c: Int) -> BSONDocument {
        guard let call = clients[c].call else { return [:] }
        var document: BSONDocument = [
            "call": .string(clients[c].settings.name), "from": .string(services[call.caller].settings.name),
            "to": .string(clients[c].settings.target), "mode": .string(call.settings.mode.rawValue),
            "optional": .bool(call.settings.isOptional), "fanOut": .number(Int64(call.settings.fanOut)),
        ]
        for (key, value) in report(client: c) where !["clients", "to", "running", "rate"].contains(key) {
            document.append(key, value)
        }
        if let cache = clients[c].cache {
            let fields: BSONDocument = [
                "size": .number(Int64(cache.settings.size)), "entries": .number(Int64(cache.count)),
                "ttlMs": Self.milliseconds(cache.settings.ttl), "jitter": .double(cache.settings.jitter),
                "coalesce": .bool(cache.settings.coalesces),
            ]
            document.append("cache", .document(fields))
        }
        appendQueue(of: call, to: &document)
        return document
    }

    /// Appends what `traffic.figures` shows only for a call.
    func appendFigures(ofCall c: Int, _ sum: RequestStatsSum, to document: inout BSONDocument) {
        guard let call = clients[c].call else { return }
        document.append("attempts", .number(sum.attempts))
        if let cache = clients[c].cache {
            document.append("hits", .number(sum.lookups.hits))
            document.append("staleHits", .number(sum.lookups.staleHits))
            document.append("misses", .number(sum.lookups.misses))
            document.append("coalesced", .number(sum.lookups.coalesced))
            document.append("hitRate", sum.lookups.hitRate.map { .double($0) } ?? .null)
            document.append("staleRate", sum.lookups.staleRate.map { .double($0) } ?? .null)
            document.append("entries", .number(Int64(cache.count)))
        }
        appendQueue(of: call, to: &document)
    }

    private func appendQueue(of call: ServiceCall, to document: inout BSONDocument) {
        let consumer = Int(call.consumer)
        guard consumer >= 0 else { return }
        document.append("queued", .number(Int64(services[consumer].messages.count)))
        document.append("oldestMs", Self.milliseconds(oldestMessageAge(of: consumer) ?? 0))
        document.append("redelivered", .number(call.redelivered))
    }
}
