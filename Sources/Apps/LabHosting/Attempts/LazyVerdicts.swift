import LabEngine
import Synchronization

/// The verdicts of one state. After external commands they are evaluated only if a page shows them, since a check may
/// simulate hours and a program sends hundreds of commands a second.
final class LazyVerdicts: Sendable {
    private let verdicts: Mutex<[Verdict]?>

    init(_ known: [Verdict]?) { verdicts = Mutex(known) }

    var known: [Verdict]? { verdicts.withLock { $0 } }

    func value(in session: Session) -> [Verdict] {
        if let known { return known }
        let found: [Verdict] = session.currentVerdicts
        verdicts.withLock { $0 = found }
        return found
    }
}
