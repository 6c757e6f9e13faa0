import LabEngine
import Storage
import SystemIO

extension PersistedSession {
    /// Handles an input, with a progress line if that takes long.
    mutating func handle(_ input: Input, showsProgress: Bool) throws -> [Effect] {
        try ProgressLine.during("working", isShown: showsProgress) { try handle(input) }
    }
}
