import Signatures

extension Lab {
    /// The keys of `sandbox` that only make it more like the real system.
    private static let realisticSwitches: [String] = [
        "filesystemCache", "keepFileSizes", "oplogDiffs", "realisticOplog", "realisticProcesses",
    ]

    /// Whether the scenario and the documents are fixed, harm is rejected and the sandbox is realistic by default.
    package var hasSafeDefaults: Bool { isWritten(for: [0, 13, 0]) }

    /// Whether risks have their full conditions. Other labs keep the narrower ones of 0.12.0.
    package var hasStrictRisks: Bool {
        !rejectedRisks.isEmpty || steps.contains { $0.rejectedRisks.contains(.memberDown) }
    }

    /// The front matter's `sandbox`, with the defaults of the lab's release.
    package var effectiveSandbox: [SandboxParameter] {
        guard hasSafeDefaults, let position = releasePosition else { return sandbox }
        let switches = Self.realisticSwitches.map { key in
            sandbox.first { $0.key == key }
                ?? SandboxParameter(key: key, value: .text("true"), position: position, places: [:])
        }
        return sandbox.filter { !Self.realisticSwitches.contains($0.key) } + switches
    }
}
