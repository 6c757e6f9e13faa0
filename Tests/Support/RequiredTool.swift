import Foundation
package import Testing

extension Trait where Self == ConditionTrait {
    /// Skips the test if the tool is not on `PATH`. When `CI` is set, the test fails instead.
    package static func requires(_ tool: String, sourceLocation: SourceLocation = #_sourceLocation) -> Self {
        .enabled("\(tool) is not installed.", sourceLocation: sourceLocation) {
            let environment = ProcessInfo.processInfo.environment
            let folders = environment["PATH", default: ""].split(separator: ":")
            if folders.contains(where: { FileManager.default.isExecutableFile(atPath: "\($0)/\(tool)") }) {
                return true
            }
            if environment["CI", default: ""].isEmpty { return false }
            throw TestProcess.Failure(description: "\(tool) is not installed, and CI does not skip tests.")
        }
    }
}
