import BSON
import PlatformCore
import QueryLanguage
import SimKernel

extension ClientSettings {
    /// Reads the arguments of `traffic.start(name, {...})`.
    init(_ arguments: Arguments) throws(CommandError) {
        let name = try TrafficNames.checked(try arguments.string(0, "the clients' name"), arguments.method)
        let options = try arguments.options(1)
        self.init(name: name, target: try options.required("to"), load: try Self.load(options, old: nil))
        try readRequests(options)
    }

    /// Applies the given options, and keeps the others.
    mutating func read(_ options: Options) throws(CommandError) {
        target = try options.string("to") ?? target
        load = try Self.load(options, old: load)
        try readRequests(options)
    }

    private mutating func readRequests(_ options: Options) throws(CommandError) {
        if options.has("population") { population = 0 }
        if let users = try options.integer("population") {
            guard case .open = load else {
                throw .badValue("\(options.owner): population only applies to a rate, not to users.")
            }
            population = Int(users)
        }
        try readAttempts(options)
        if options.has("keys") {
            keys = try options.options("keys").map { given throws(CommandError) in try PopularKeys(given) }
        }
        if options.has("headers") {
            headers = try options.pairs("headers").map { BalancerSettings.Header(name: $0.0.lowercased(), value: $0.1) }
        }
        if options.has("duration") { duration = try options.span("duration") }
        if options.has("region") {
            region = try options.region("region")
        }
    }

    /// Reads the options that calls have too.
    mutating func readAttempts(_ options: Options) throws(CommandError) {
        if options.has("endpoints") { endpoints = [Endpoint(path: "/", weight: 1)] }
        if let given = try options.options("endpoints") {
            endpoints = []
            for path in given.document.keys {
                try TrafficNames.checkPath(path, given.owner)
                guard let weight = try given.number(path, in: 0.000_1...1e6) else { continue }
                endpoints.append(Endpoint(path: path, weight: weight))
            }
            guard (1...64).contains(endpoints.count) else {
                throw .badValue("\(given.owner) must name from 1 to 64 paths, each with its weight.")
            }
        }
        if let value = options.document["timeout"] {
            timeout = value == .null ? nil : try options.span("timeout")
        }
        if options.has("retries") { retries = try Self.retries(options) }
        if options.has("breaker") { breaker = try Self.breaker(options) }
    }

    private static func load(_ options: Options, old: Load?) throws(CommandError) -> Load {
        var (isOpen, isClosed) = (options.value("rate") != nil, options.value("users") != nil)
        var schedule = RateSchedule(rate: 0)
        var users = Users(count: 1, thinkTime: .seconds(1 as Int64))
        switch old {
        case .open(let known)?: (schedule, isOpen) = (known, isOpen || !isClosed)
        case .closed(let known)?: (users, isClosed) = (known, isClosed || !isOpen)
        case nil: break
        }
        guard isOpen != isClosed else {
            throw .badValue(
                "\(options.owner) needs either rate (requests per second, regardless of answers) or users (each waits for an answer)."
            )
        }
        if isOpen {
            for key in ["thinkTime", "think", "pacing", "sessionLength"] where options.value(key) != nil {
                throw .badValue("\(options.owner): \(key) only applies to users, not to a rate.")
            }
            if let rate = options.value("rate") { schedule.points = try RateSchedule.points(rate, options.owner) }
            try schedule.read(options, of: options.owner)
            return .open(schedule)
        }
        guard options.value("arrivals") == nil else {
            throw .badValue("\(options.owner): arrivals only applies to a rate, not to users.")
        }
        users.count = Int(try options.integer("users") ?? Int64(users.count))
        guard options.value("pacing") == nil || options.value("thinkTime") == nil else {
            throw .badValue("\(options.owner): pacing and thinkTime cannot be combined.")
        }
        users.thinkTime = try options.span("thinkTime") ?? users.thinkTime
        if options.has("pacing") || options.value("thinkTime") != nil { users.pacing = try options.span("pacing") }
        if options.has("sessionLength") { users.sessionLength = try options.span("sessionLength") }
        users.ramp = try options.span("ramp", in: 0...(.hours(24))) ?? users.ramp
        if let think = try options.string("think") {
            guard think == "fixed" || think == "exponential" else {
                throw .badValue("\(options.owner): think must be \"exponential\" or \"fixed\", not \"\(think)\".")
            }
            users.isFixed = think == "fixed"
        }
        return .closed(users)
    }

    /// Reads `retries`: a number of retries or a document. Nil if it is omitted.
    private static func retries(_ options: Options) throws(CommandError) -> Retries? {
        guard let value = options.value("retries") else { return nil }
        var retries = Retries()
        if value.int64 != nil {
            retries.attempts = Int(try options.integer("retries", in: 0...20) ?? 0) + 1
            return retries
        }
        guard let given = try options.options("retries") else { return nil }
        retries.attempts = Int(try given.integer("attempts") ?? Int64(retries.attempts))
        retries.backoff = try given.span("backoff") ?? retries.backoff
        retries.factor = try given.number("factor") ?? retries.factor
        retries.longest = try given.span("max") ?? max(retries.longest, retries.backoff)
        retries.hasJitter = try given.bool("jitter") ?? retries.hasJitter
        retries.budget = try given.number("budget")
        guard retries.longest >= retries.backoff else {
            throw .badValue("\(given.owner): max must not be shorter than backoff.")
        }
        return retries
    }

    /// Reads `breaker`: true for the defaults, or a document.
    private static func breaker(_ options: Options) throws(CommandError) -> Breaker? {
        guard let value = options.value("breaker") else { return nil }
        var breaker = Breaker()
        if let isWanted = value.bool { return isWanted ? breaker : nil }
        guard let given = try options.options("breaker") else { return nil }
        breaker.threshold = try given.number("threshold") ?? breaker.threshold
        breaker.window = Int(try given.integer("window") ?? Int64(breaker.window))
        breaker.minimum = Int(
            try given.integer("minimum") ?? Int64(min(breaker.minimum, breaker.window)))
        breaker.open = try given.span("open") ?? breaker.open
        breaker.probes = Int(try given.integer("probes") ?? Int64(breaker.probes))
        guard breaker.minimum <= breaker.window else {
            throw .badValue("\(given.owner): minimum must not be more than window, or it never opens.")
        }
        return breaker
    }
}

extension RateSchedule {
    static let maxRate = 1_000_000.0
    static let pointLimit = 1_000

    /// Reads a number, or points `[{ at: "0s", rate: 100 }, ...]`. With `ramp: true` the rate is interpolated linearly.
    init(_ value: BSONValue?, _ options: Options, of owner: String) throws(CommandError) {
        self.init(try Self.points(value, owner))
        try read(options, of: owner)
    }

    fileprivate mutating func read(_ options: Options, of owner: String) throws(CommandError) {
        let isSteps = points.count > 1
        if let ramp = try options.bool("ramp") {
            guard isSteps || !ramp else { throw .badValue("\(owner): ramp needs a rate with several points.") }
            isRamp = ramp
        }
        if let arrivals = try options.string("arrivals") {
            guard arrivals == "poisson" || arrivals == "even" else {
                throw .badValue("\(owner): arrivals must be \"poisson\" or \"even\", not \"\(arrivals)\".")
            }
            isEven = arrivals == "even"
        }
    }

    fileprivate static func points(_ value: BSONValue?, _ owner: String) throws(CommandError) -> [Point] {
        if let rate = value?.double {
            guard rate >= 0, rate <= maxRate else {
                throw .badValue("\(owner): rate must be from 0 to 1000000 requests per second, not \(rate).")
            }
            return [Point(at: 0, rate: rate)]
        }
        guard let array = value?.array, (1...pointLimit).contains(array.count) else {
            throw .badValue(
                "\(owner): rate must be a number of requests per second, or points such as [{ at: \"0s\", rate: 100 }]."
            )
        }
        var points: [Point] = []
        for element in array {
            guard let document = element.document else {
                throw .badValue("\(owner): each point of a rate must be a document { at, rate }.")
            }
            let options = Options(document, of: "\(owner) rate", point)
            try options.refuseUndeclared()
            guard let rate = try options.number("rate") else {
                throw .badValue("\(owner): each point of a rate needs its rate.")
            }
            points.append(Point(at: try options.span("at") ?? 0, rate: rate))
        }
        guard points[0].at == 0 else { throw .badValue("\(owner): the first point of a rate must be at \"0s\".") }
        for (before, after) in zip(points, points.dropFirst()) where before.at >= after.at {
            throw .badValue("\(owner): the points of a rate must be in order of time.")
        }
        return points
    }
}
