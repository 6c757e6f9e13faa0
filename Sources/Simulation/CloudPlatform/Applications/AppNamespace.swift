import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import Signatures
import SimKernel

private let appName = Parameter.string("name")
private let uriOption = MethodOption("uri", .text, "The connection string, with the login.")
private let standardTimeout: Micros = .seconds(30)

extension Platform {
    package static let appNamespace = PlatformNamespace(
        "app", "Applications that log in, and find, insert and update documents", roundsFigures: true,
        [
            .writes(
                "start", .starts(.load, "the load"), [.options(startOptions)], "Starts an application.",
                #"{ name: "desk", uri: "mongodb://router-1", collection: "shop.orders", requests: [{ name: "Open", rate: 4, find: { _id: "$$doc._id" } }] }"#
            ) { platform, call, cluster in try platform.startApplication(try call.options(0), in: cluster) },
            .writes(
                "restart", .system, [appName, Parameter.options([uriOption]).optional],
                "Reconnects an application, optionally with another URI. Running requests finish.",
                #""desk", { uri: "mongodb://router-1,router-2" }"#
            ) { platform, call, _ in try platform.restartApplication(call) },
            .writes(
                "rate", .changes(.load, "the rate"), [appName, .string("request"), .number("rate")],
                "Sets a request's rate per second.", #""desk", "Open", 10"#
            ) { platform, call, _ in try platform.setRequestRate(call) },
            .writes(
                "stop", .changes(.load, "the load"), [appName], "Stops an application, and keeps its figures.",
                #""desk""#
            ) { platform, call, _ in
                platform.regions.probes[try platform.runningApplication(call)].ends = platform.now
                return ["ok": 1]
            },
            .reads("list", [], "Lists the applications, with their targets and running totals.") {
                platform, _, cluster in
                .array(
                    platform.applications(in: cluster, since: .min).map { snapshot in
                        var document = snapshot.heading
                        document["requests"] = .number(snapshot.requests)
                        document["failed"] = .integer(snapshot.failed)
                        document["lostWrites"] = .integer(snapshot.lost)
                        return .document(document)
                    })
            },
            .reads(
                "figures", [appName, .window], "Shows an application's failures, lost writes and longest request.",
                #""desk", { last: "1m" }"#
            ) { platform, call, cluster in
                let probe = platform.regions.probes[try platform.application(call)]
                let window = try Window(call.value(1), now: platform.now)
                var document = platform.snapshot(ofApplication: probe, in: cluster, since: .min)?.heading ?? [:]
                document.append(fieldsOf: AppFigures(probe, window: window, in: cluster, now: platform.now).document)
                return .document(document)
            },
        ])

    private static let startOptions = [
        MethodOption("name", .text, "The application's name."),
        MethodOption("host", .text, "The host on which it runs.", default: "\"app\""), uriOption,
        MethodOption("collection", .text, "A collection with documents, such as \"shop.orders\"."),
        MethodOption("requests", .documents(AppRequest.options), "The finds, inserts and updates that it sends."),
        MethodOption(
            "timeout", .span(.seconds(1) ... .minutes(5)), "How long a request waits for a server and its answer.",
            default: "\"\(Options.text(standardTimeout))\""),
    ]

    private mutating func startApplication(_ options: Options, in cluster: Cluster) throws(CommandError) -> BSONValue {
        guard hasCluster else { throw .noCluster }
        let name = try Application.name(in: options)
        guard !regions.probes.contains(where: { $0.specification.name == name }) else {
            throw .illegalOperation("app.start: the name \(name) is taken. Choose another, or use app.restart.")
        }
        let entries = try options.documents("requests")
        guard regions.probes.count(where: { $0.application != nil }) < Application.limit,
            (1...AppRequest.limit).contains(entries.count)
        else {
            throw .badValue(
                "A sandbox can have \(Application.limit) applications, each with 1 to \(AppRequest.limit) requests.")
        }
        let namespace = try Namespace(parsing: try options.required("collection"))
        let connection = AppConnection(try Self.uri(in: options))
        let timeout = try options.span("timeout") ?? standardTimeout
        let host = try options.string("host") ?? "app"
        var chance = generator
        var requests: [AppRequest] = []
        for entry in entries {
            let request = try AppRequest(entry, on: namespace, in: cluster, generator: &chance)
            guard !requests.contains(where: { $0.name == request.name }) else {
                throw .badValue("app.start: two requests are named \"\(request.name)\".")
            }
            requests.append(request)
        }
        generator = chance
        let index = startProbe(
            ProbeSpecification(
                name: name, region: configuration.region.name, target: .collection(namespace), reads: 0, writes: 0,
                inserts: false, keys: 0, duration: .max / 2, timeout: timeout, retries: true, readOptions: [:],
                writeOptions: [:]))
        regions.probes[index].application = Application(host: host, requests: requests, connections: [connection])
        for (place, request) in requests.enumerated() {
            regions.lastSerial = max(regions.lastSerial, request.sample.highestCounter)
            setRate(request.rate, ofRequest: place, of: index)
        }
        return Self.reply(to: name, connection)
    }

    private mutating func restartApplication(_ call: Arguments) throws(CommandError) -> BSONValue {
        let index = try runningApplication(call)
        guard let application = regions.probes[index].application, application.connections.count < Application.maxStarts
        else { throw .badValue("An application can start at most \(Application.maxStarts) times.") }
        let options = try call.options(1)
        let text = options.value("uri") == nil ? application.connection.text : try Self.uri(in: options)
        let connection = text == application.connection.text ? application.connection.restarted : AppConnection(text)
        regions.probes[index].application?.connections.append(connection)
        return Self.reply(to: regions.probes[index].specification.name, connection)
    }

    private mutating func setRequestRate(_ call: Arguments) throws(CommandError) -> BSONValue {
        let index = try runningApplication(call)
        let names = regions.probes[index].application?.requests.map(\.name) ?? []
        let name = try call.string(1, "the request's name")
        guard let request = names.firstIndex(of: name) else {
            throw .badValue("There is no request \"\(name)\". Available: \(Names.list(names)).")
        }
        guard let rate = call.value(2)?.double else { throw .badValue("app.rate needs the rate as a number.") }
        setRate(try AppRequest.checked(rate: rate), ofRequest: request, of: index)
        return ["ok": 1]
    }

    private static func uri(in options: Options) throws(CommandError) -> String {
        let text = try options.required("uri")
        guard text.utf8.count <= DriverURI.maxBytes else {
            throw .badValue("\(options.owner): uri can have at most \(DriverURI.maxBytes) bytes.")
        }
        return text
    }

    private static func reply(to name: String, _ connection: AppConnection) -> BSONValue {
        var reply: BSONDocument = ["ok": 1, "name": .string(name)]
        reply["warning"] = connection.problem.map { .string("Every request fails. \($0.message)") }
        return .document(reply)
    }

    /// The index of the probe that the first argument names.
    private func application(_ call: Arguments) throws(CommandError) -> Int {
        let name = try call.string(0, "the application's name")
        let indices = regions.probes.indices.filter { regions.probes[$0].application != nil }
        let names = indices.map { regions.probes[$0].specification.name }
        guard let place = names.firstIndex(of: name) else {
            throw .badValue(
                "There is no application \"\(name)\". "
                    + (names.isEmpty ? "app.start({...}) starts one." : "Available: \(Names.list(names))."))
        }
        return indices[place]
    }

    private func runningApplication(_ call: Arguments) throws(CommandError) -> Int {
        let index = try application(call)
        guard now < regions.probes[index].ends else {
            throw .illegalOperation("The application \(regions.probes[index].specification.name) has been stopped.")
        }
        return index
    }
}
