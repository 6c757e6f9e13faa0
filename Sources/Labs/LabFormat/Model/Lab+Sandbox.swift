extension Lab {
    /// Former keys of `sandbox`. Lab files always get the realistic behaviour.
    static let obsoleteSandboxKeys: Set<String> = ["keepFileSizes", "loadTest", "oplogDiffs", "realisticProcesses"]

    /// The keys that are hashed last, and with their default if the lab does not set them.
    static let realisticSwitches: [String] = [
        "filesystemCache", "keepFileSizes", "oplogDiffs", "realisticOplog", "realisticProcesses",
    ]

    /// The settings of the sandbox as the logic hash has them.
    package var hashedSandbox: [SandboxParameter] {
        if let stored = legacy.hashedSandbox { return stored }
        // A legacy edition of the same text has version 1 of the script.
        let script = usesLoadScript ? [SandboxParameter(default: "2", for: "loadTest")] : []
        return Self.addingRealisticSwitches(to: sandbox + script)
    }

    /// Whether a command runs or copies shard_test.py.
    var usesLoadScript: Bool {
        (setup.map(\.fragment.filled) + steps.flatMap(\.code)).contains { $0.containsBytes(of: "shard_test.py") }
    }

    static func addingRealisticSwitches(to parameters: [SandboxParameter]) -> [SandboxParameter] {
        let switches = realisticSwitches.map { key in
            parameters.first { $0.key == key } ?? SandboxParameter(default: "true", for: key)
        }
        return parameters.filter { !realisticSwitches.contains($0.key) } + switches
    }
}

extension SandboxParameter {
    /// A setting that the file does not contain.
    init(default text: String, for key: String) {
        self.init(key: key, value: .text(text), position: SourcePosition(line: 1, column: 1), places: [:])
    }
}
