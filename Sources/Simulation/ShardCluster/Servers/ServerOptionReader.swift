package import QueryLanguage

/// Flattens a configuration file into settings such as ("net.port", "27018"). The value of a list starts with `[`.
///
/// The shell provides it, because the simulation cannot use a C library.
package typealias ConfigurationParser = @Sendable (String, ServerProgram) throws(CommandError) -> [(String, String)]

/// Splits a command line into words and options, like a shell and the program.
struct ServerOptionReader {
    let program: ServerProgram
    private var values: [(name: String, value: String)] = []
    private let known: [ServerOption]
    private(set) var ignored: [String] = []

    /// Options that may be repeated.
    private static let repeatable = ["setParameter", "v", "verbose"]

    /// - Parameter file: The text of a file on the host; nil if there is none.
    /// - Throws: the program's message for an unknown, repeated, misplaced or incomplete option.
    init(
        _ program: ServerProgram, _ words: [String], parser: ConfigurationParser?,
        file: (String) -> String?
    ) throws(CommandError) {
        self.program = program
        known = ServerOption.all(of: program)
        var index = 0
        while index < words.count {
            let word = words[index]
            index += 1
            guard word.hasPrefix("-"), word != "-" else {
                throw .badCommandLine(
                    "too many positional options have been specified on the command line", program)
            }
            let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
            let name = parts[0] == "-f" ? "config" : String(parts[0].drop { $0 == "-" })
            guard let option = known.first(where: { $0.matches(name: name) }), !parts[0].hasPrefix("---") else {
                throw .badCommandLine("unrecognised option '\(parts[0])'", program)
            }
            guard option.support != .unavailable else { throw .unavailableOption(parts[0]) }
            if option.support == .ignored { ignored.append(parts[0]) }
            var value = parts.count == 2 ? parts[1] : nil
            if option.kind == .flag {
                guard value == nil else {
                    throw .badCommandLine("option '--\(name)' does not take any arguments", program)
                }
            } else if value == nil, index < words.count, !words[index].hasPrefix("--") {
                value = words[index]
                index += 1
            }
            try add(option, value)
        }
        if let path = self["config"] { try add(fileAt: path, file(path), parser: parser) }
    }

    /// The value that `--setParameter` gives to a server parameter.
    func parameter(_ name: String) -> String? {
        let setting = values.last { $0.name == "setParameter" && $0.value.hasPrefix(name + "=") }
        return setting.map { String($0.value.dropFirst(name.count + 1)) }
    }

    /// Adds the options of a configuration file; those of the command line have priority.
    private mutating func add(fileAt path: String, _ text: String?, parser: ConfigurationParser?) throws(CommandError) {
        guard let text else {
            throw .badOptions("Error opening config file '\(path)': No such file or directory", program)
        }
        var given = values.map(\.name)
        if has("bind_ip") { given.append("bind_ip_all") }
        let file = try ConfigurationFile(text, of: program, known: known, parser: parser)
        ignored += file.ignored
        for (name, value) in file.options where !given.contains(name) {
            values.append((name, value ?? ""))
        }
    }

    private mutating func add(_ option: ServerOption, _ value: String?) throws(CommandError) {
        let name = option.name
        if option.kind != .flag {
            guard let value, !value.isEmpty else {
                throw .badCommandLine("the required argument for option '--\(name)' is missing", program)
            }
            if option.kind == .number, Double(value) == nil || (name == "port" && Int(value) == nil) {
                throw .badCommandLine("the argument ('\(value)') for option '--\(name)' is invalid", program)
            }
        }
        guard !has(name) || Self.repeatable.contains(name) else {
            throw .badCommandLine("option '--\(name)' cannot be specified more than once", program)
        }
        values.append((name, value ?? ""))
    }

    func has(_ name: String) -> Bool { values.contains { $0.name == name } }

    subscript(name: String) -> String? { values.first { $0.name == name }?.value }

    static let lengthLimit = 4_096

    /// The inverse of `words`.
    static func line(of words: [String]) -> String {
        words.map { word in
            guard word.isEmpty || word.contains(where: { $0.isWhitespace || "'\"".contains($0) }) else { return word }
            return "'" + word.split(separator: "'", omittingEmptySubsequences: false).joined(separator: #"'"'"'"#) + "'"
        }.joined(separator: " ")
    }

    /// Splits at spaces outside of quotes. A backslash at the end of a line continues it.
    static func words(_ text: String) throws(CommandError) -> [String] {
        guard text.utf8.count <= lengthLimit else { throw .serverFailed("bash: Argument list too long") }
        var words: [String] = []
        var word = ""
        var quote: Character?
        var isWord = false
        var rest = text[...]
        while let character = rest.popFirst() {
            if character == "\\", quote != "'", rest.first?.isNewline == true {
                rest.removeFirst()
            } else if let open = quote {
                if character == open { quote = nil } else { word.append(character) }
            } else if character == "\"" || character == "'" {
                quote = character
                isWord = true
            } else if character.isWhitespace {
                if isWord { words.append(word) }
                (word, isWord) = ("", false)
            } else {
                word.append(character)
                isWord = true
            }
        }
        guard quote == nil else { throw .serverFailed("bash: unexpected EOF while looking for matching quote") }
        if isWord { words.append(word) }
        return words
    }
}

extension CommandError {
    /// A program's message for a bad command line.
    static func badCommandLine(_ what: String, _ program: ServerProgram) -> CommandError {
        badOptions("Error parsing command line: \(what)", program)
    }

    package static func badOptions(_ what: String, _ program: ServerProgram) -> CommandError {
        CommandError(
            code: 2, codeName: badOptionsName, message: what + "\ntry '\(program.rawValue) --help' for more information"
        )
    }

    package static func unavailableOption(_ name: String) -> CommandError {
        commandNotSupported("\(name) is valid in MongoDB, but the sandbox does not support it.")
    }

    /// The last log line of a program that exits at startup.
    static func serverFailed(_ what: String, exit code: Int32 = 1) -> CommandError {
        CommandError(code: code, codeName: serverExitedName, message: what)
    }
}
