/// The parts of `mongodb://host,host/?name=value&...` that the simulated driver uses.
struct ConnectionString: Sendable, Hashable {
    let hosts: [String]
    /// Drivers' default is true.
    let retriesWrites: Bool
    /// How long a driver waits for an answer; 0 means no timeout.
    let socketTimeoutMs: Int64
    /// The text of `w`, if it has one.
    let acknowledgement: String?

    typealias Problem = PropertyFile.Problem

    private static let scheme = "mongodb://"
    private static let dnsScheme = "mongodb+srv://"

    init(_ text: String) throws(Problem) {
        if text.hasPrefix(Self.dnsScheme) {
            let host = text.dropFirst(Self.dnsScheme.count).prefix { $0 != "/" }.split(separator: "@").last ?? ""
            throw Problem(
                message: "pymongo.errors.ConfigurationError: The DNS query name does not exist: _mongodb._tcp.\(host).")
        }
        guard text.hasPrefix(Self.scheme) else {
            throw Problem(
                message:
                    "pymongo.errors.InvalidURI: Invalid URI scheme: URI must begin with 'mongodb://' or 'mongodb+srv://'"
            )
        }
        let halves = text.dropFirst(Self.scheme.count).split(
            separator: "?", maxSplits: 1, omittingEmptySubsequences: false)
        let address = halves[0].split(separator: "/", omittingEmptySubsequences: false)[0]
        hosts = (address.split(separator: "@").last ?? "").split(separator: ",").map(String.init)
        guard !hosts.isEmpty else {
            throw Problem(message: "pymongo.errors.InvalidURI: Invalid URI: a host is needed after 'mongodb://'")
        }
        var retriesWrites = true
        var timeout: Int64 = 0
        var acknowledgement: String?
        for pair in halves.count > 1 ? halves[1].split(separator: "&") : [] {
            let parts = pair.split(separator: "=", maxSplits: 1).map(String.init)
            guard parts.count == 2 else {
                throw Problem(message: "pymongo.errors.InvalidURI: MongoDB URI options are key=value pairs.")
            }
            switch parts[0].lowercased() {
            case "retrywrites":
                guard let flag = Bool(parts[1]) else { throw Self.wrong(parts[0], "must be 'true' or 'false'") }
                retriesWrites = flag
            case "sockettimeoutms":
                guard let number = Int64(parts[1]), (0...600_000).contains(number) else {
                    throw Self.wrong(parts[0], "must be a number of milliseconds")
                }
                timeout = number
            case "w": acknowledgement = parts[1]
            // Other options have no effect here, and pymongo only warns about unknown ones.
            default: break
            }
        }
        self.retriesWrites = retriesWrites
        socketTimeoutMs = timeout
        self.acknowledgement = acknowledgement
    }

    private static func wrong(_ name: String, _ rule: String) -> Problem {
        Problem(message: "pymongo.errors.ConfigurationError: The value of \(name) \(rule)")
    }
}
