package import LabLibrary
package import LabViews

/// The text of `shardlab list --packs`.
package enum PackListing {
    package static func lines(_ packs: [InstalledPacks.Entry], on surface: Surface) -> [String] {
        guard !packs.isEmpty else { return ["No packs are installed. Install one with: shardlab add FILE"] }
        var table = TextTable([
            .init("pack", isWhole: true), .init("labs", isNumeric: true), .init("courses"),
            .init("folder", isWhole: true),
        ])
        let usable = packs.filter { $0.problem == nil }
        for pack in usable {
            let courses = pack.courses.isEmpty ? "none" : pack.courses.joined(separator: ", ")
            table.append([pack.name, "\(pack.labs.count)", courses, pack.path].map { TerminalText.cleanLine($0) })
        }
        let problems = packs.compactMap { pack in
            pack.problem.map { TerminalText.cleanLine("\(pack.name) cannot be used. \($0)") }
        }
        return (usable.isEmpty ? [] : table.lines(on: surface)) + problems
    }
}
