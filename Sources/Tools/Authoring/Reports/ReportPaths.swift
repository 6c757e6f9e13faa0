import Foundation
import LabEngine
package import LabFormat

/// Decides how reports name files. Labs that were found by searching have absolute paths.
package struct ReportPaths: Sendable {
    private enum Style: Sendable {
        case unchanged
        case nearby
        case repository(workspace: String?)
    }

    private let style: Style
    private let workingDirectory: String

    package static let unchanged = ReportPaths(style: .unchanged, workingDirectory: "/")

    /// Relative to the working directory, unless the user typed an absolute path or the file is in another project.
    package static func asTyped(
        _ arguments: [String], in workingDirectory: String = FileManager.default.currentDirectoryPath
    ) -> ReportPaths {
        arguments.contains { $0.hasPrefix("/") } ? unchanged : Self(style: .nearby, workingDirectory: workingDirectory)
    }

    /// Relative to the root of the Git repository. `workspace` stands in for it in a checkout without `.git`.
    package static func inRepository(
        from workingDirectory: String = FileManager.default.currentDirectoryPath,
        workspace: String? = ProcessInfo.processInfo.environment["GITHUB_WORKSPACE"]
    ) -> ReportPaths {
        ReportPaths(style: .repository(workspace: workspace), workingDirectory: workingDirectory)
    }

    package func shown(_ path: String) -> String {
        let start = Self.components(workingDirectory)
        let file = Self.components(path.hasPrefix("/") ? path : workingDirectory + "/" + path)
        switch style {
        case .unchanged:
            return path
        case .nearby:
            // The project is the folder that has labs/topic/name.md.
            let isNearby = file.starts(with: start) || (file.count > 3 && start.starts(with: file.dropLast(3)))
            return path.hasPrefix("/") && isNearby ? Self.relative(file, to: start) : path
        case .repository(let workspace):
            let root = Self.repository(of: start) ?? Self.repository(of: file) ?? workspace.map(Self.components)
            return Self.relative(file, to: root ?? start)
        }
    }

    package func shown(_ diagnostic: Diagnostic) -> Diagnostic {
        Diagnostic(
            path: shown(diagnostic.path), line: diagnostic.line, column: diagnostic.column, message: diagnostic.message,
            remedy: diagnostic.remedy, rule: diagnostic.rule, severity: diagnostic.severity)
    }

    package func shown(_ report: LabReport) -> LabReport {
        var report = report
        report.path = shown(report.path)
        for index in report.results.indices { report.results[index].path = report.results[index].path.map(shown) }
        return report
    }

    static func relative(_ path: String, to folder: String) -> String {
        relative(components(path), to: components(folder))
    }

    private static func relative(_ target: [Substring], to start: [Substring]) -> String {
        let shared = zip(target, start).prefix { $0 == $1 }.count
        return (Array(repeating: "..", count: start.count - shared) + target.dropFirst(shared)).joined(separator: "/")
    }

    /// The parts of an absolute path, without `.` and `..`.
    private static func components(_ path: String) -> [Substring] {
        path.split(separator: "/").reduce(into: []) { parts, part in
            if part == ".." { _ = parts.popLast() } else if part != "." { parts.append(part) }
        }
    }

    private static func repository(of folder: [Substring]) -> [Substring]? {
        (0...folder.count).reversed().lazy.map { Array(folder.prefix($0)) }.first { parts in
            FileManager.default.fileExists(atPath: "/" + (parts + [".git"]).joined(separator: "/"))
        }
    }
}
