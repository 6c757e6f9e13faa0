import Storage
import SystemIO

extension Problem {
    /// Runs `body`; its error ends the command like any other problem.
    static func wrapping<T>(_ body: () throws(ProgressError) -> T) throws(Problem) -> T {
        do {
            return try body()
        } catch {
            throw Problem(error.description)
        }
    }
}
