import QueryLanguage

/// The YAML file of `mongod --config`, as the options of a command line.
///
///     net:
///       port: 27018
///     replication:
///       replSetName: rsA
struct ConfigurationFile {
    let program: ServerProgram
    /// Options with their values; a flag has none.
    private(set) var options: [(name: String, value: String?)] = []
    private(set) var ignored: [String] = []

    /// - Throws: the message that the program prints before it exits.
    init(_ text: String, of program: ServerProgram, known: [ServerOption], parser: ConfigurationParser?)
        throws(CommandError)
    {
        guard let parser else { throw .unavailableOption("A configuration file") }
        self.program = program
        var seen: Set<String> = []
        for (setting, value) in try parser(text, program) {
            guard seen.insert(setting).inserted else {
                throw .badOptions("Error parsing YAML config: duplicate key: \(setting)", program)
            }
            if let option = known.first(where: { $0.matches(setting: setting) }) {
                try add(option, setting, value)
            } else {
                try add(setting, value)
            }
        }
    }

    private mutating func add(_ option: ServerOption, _ setting: String, _ value: String) throws(CommandError) {
        guard option.support != .unavailable else { throw .unavailableOption(setting) }
        guard !value.hasPrefix("[") else {
            throw .badOptions("Scalar option '\(setting)' must be a single value", program)
        }
        if option.support == .ignored { ignored.append(setting) }
        if option.kind == .flag {
            guard ["true", "false"].contains(value) else {
                throw .badOptions("Expected boolean switch but found string: \(value) for option: \(setting)", program)
            }
            if value == "true" { options.append((option.name, nil)) }
            return
        }
        guard option.kind != .number || (option.takesFraction ? Double(value) != nil : Int(value) != nil) else {
            let type = option.takesFraction ? "double" : "int"
            throw .badOptions("Error parsing option \"\(setting)\" as \(type): Did not consume whole string.", program)
        }
        options.append((option.name, value))
    }

    /// Adds a setting whose value decides which option it stands for.
    private mutating func add(_ setting: String, _ value: String) throws(CommandError) {
        switch setting {
        case "sharding.clusterRole" where program == .mongod:
            guard ["configsvr", "shardsvr"].contains(value) else {
                throw .serverFailed("BadValue: sharding.clusterRole must be one of 'configsvr' or 'shardsvr'")
            }
            options.append((value, nil))
        case "security.authorization" where program == .mongod:
            guard ["enabled", "disabled"].contains(value) else {
                throw .serverFailed("BadValue: security.authorization expects either 'enabled' or 'disabled'")
            }
            if value == "enabled" { options.append(("auth", nil)) }
        case "systemLog.destination":
            guard ["file", "syslog"].contains(value) else {
                throw .serverFailed("BadValue: systemLog.destination expects one of 'syslog' or 'file'")
            }
            if value == "syslog" { options.append((value, nil)) }
        case _ where setting.hasPrefix("setParameter."):
            options.append(("setParameter", "\(setting.dropFirst("setParameter.".count))=\(value)"))
        case _ where value.hasPrefix("{"): throw .unavailableOption("A section in braces (\(setting))")
        default: throw .badOptions("Unrecognized option: \(setting)", program)
        }
    }

    static func trimmed(_ text: Substring) -> String {
        var text = text
        while text.first == " " { text.removeFirst() }
        while text.last == " " { text.removeLast() }
        return String(text)
    }
}
