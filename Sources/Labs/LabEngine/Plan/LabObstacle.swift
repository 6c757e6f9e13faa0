package import LabFormat
import LabSandbox
import QueryLanguage
import SimKernel

/// Why a lab without mistakes in its format cannot begin.
package struct LabObstacle: Sendable, Hashable {
    package let line: Int
    package let column: Int
    package let message: String
    /// Whether it lies in the front matter's `sandbox`, and not in a block of commands.
    package let isInSandbox: Bool
}

extension Lab {
    /// What `run` would refuse: a sandbox that cannot be made, and blocks that are too long once variables are replaced.
    package var obstacles: [LabObstacle] {
        var found: [LabObstacle] = []
        do throws(CommandError) {
            _ = try SandboxConfiguration(parameters: sandboxDocument)
        } catch {
            let parameter =
                sandbox.first { error.message.hasPrefix("sandbox: \($0.key) ") }
                ?? sandbox.first { error.message.contains(" \($0.key) ") } ?? sandbox.first
            // The error quotes the part that is wrong.
            let part = parameter?.places.filter { error.message.contains("\"\($0.key)\"") }.max { $0.key < $1.key }
            let place = part?.value ?? parameter?.position
            found.append(
                LabObstacle(
                    line: place?.line ?? 1, column: place?.column ?? 1, message: error.message, isInSandbox: true))
        }
        for mode in modes {
            var generator = Generator(seed: 1)
            do throws(SessionError) {
                _ = try LabPlan(self, mode: mode, generator: &generator)
            } catch {
                guard case .unreadable(_, let line, let message) = error else { continue }
                let obstacle = LabObstacle(line: line, column: 1, message: message, isInSandbox: false)
                if !found.contains(obstacle) { found.append(obstacle) }
            }
        }
        return found
    }
}
