import Foundation
package import LabEngine
import LabShell
package import Progress
package import SystemIO

/// A session that stores every input before it takes effect.
package struct KeptSession {
    package private(set) var session: Session
    /// Nil if nothing is stored.
    private let attempt: Attempt?

    package init(_ attempt: Attempt) {
        session = attempt.session
        self.attempt = attempt
    }

    /// A session that is not stored.
    package init(_ session: Session) {
        self.session = session
        attempt = nil
    }

    /// Handles an input; if it was stopped or its line cannot be stored, the session is unchanged.
    package mutating func handle(_ input: Input) throws(Problem) -> [Effect] {
        let before = session
        let effects = session.handle(input, clock: Self.now())
        if StopRequest.isMade {
            session = before
            return [.refused("Stopped. This input has changed nothing.")]
        }
        guard session.journal.lines.count > before.journal.lines.count, let line = session.journal.lines.last else {
            return effects
        }
        do {
            try attempt?.keep(line, after: before.journal.lines.last)
        } catch {
            session = before
            throw Problem(error.description)
        }
        return effects
    }

    /// Wall time in seconds since 1970.
    package static func now() -> Int64 { Int64(Date().timeIntervalSince1970) }
}
