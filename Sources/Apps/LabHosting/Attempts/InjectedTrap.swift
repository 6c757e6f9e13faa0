import Foundation

/// Lets tests crash a worker as a bug in the engine would, while an input runs or is replayed.
enum InjectedTrap {
    /// The input that traps. Learners cannot set it.
    private static let trigger = ProcessInfo.processInfo.environment["SHARDLAB_TEST_TRAP"]

    static func check(_ input: String) {
        if let trigger, input == trigger { fatalError("SHARDLAB_TEST_TRAP is set to this input") }
    }
}
