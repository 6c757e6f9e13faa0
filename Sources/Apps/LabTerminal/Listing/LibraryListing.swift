package import LabLibrary
package import LabViews
import SystemIO

/// Prints the lists of `shardlab list`. Each method throws `ExitStatus.failed` if an entry cannot be used.
package struct LibraryListing {
    /// A lab or course that cannot be played.
    private struct Broken {
        let id: String
        let problem: String
        let pack: String?

        init?(_ id: String, _ problem: String?, pack: String?) {
            guard let problem else { return nil }
            (self.id, self.problem, self.pack) = (id, problem, pack)
        }
    }

    private let library: LabSearchPath
    private let isJSON: Bool
    private let surface: Surface

    package init(_ library: LabSearchPath, isJSON: Bool, isPlain: Bool) {
        self.library = library
        self.isJSON = isJSON
        surface = TerminalFacts.now().tableSurface(isPlain: isPlain)
    }

    package func printLabs(dataOptions: [String]) throws {
        let entries = library.ids().map { LabEntry($0, in: library, withEdition: isJSON) }
        let listing = LabListing(labs: entries.filter { $0.problem == nil }, in: library, dataOptions: dataOptions)
        let broken = entries.compactMap { Broken($0.id, $0.problem, pack: $0.pack) }
        try show(
            entries, as: listing.lines(on: surface), broken: broken + (isJSON ? [] : courses(withTotals: false).broken))
    }

    package func printCourses() throws {
        let (entries, broken) = courses(withTotals: true)
        try show(entries, as: CourseTable.all(entries).lines(on: surface), broken: broken)
    }

    package func printPacks() throws {
        let packs = packs()
        try isJSON ? Console.printJSON(packs) : Console.print(PackListing.lines(packs, on: surface))
        if packs.contains(where: { $0.problem != nil }) { throw ExitStatus.failed }
    }

    private func packs() -> [InstalledPacks.Entry] { library.packStores.flatMap { $0.entries() } }

    private func courses(withTotals: Bool) -> (entries: [CourseEntry], broken: [Broken]) {
        let entries = library.courseNames().map { CourseEntry($0, in: library, withTotals: withTotals) }
        return (entries, entries.compactMap { Broken($0.id, $0.problem, pack: $0.pack) })
    }

    private func show(_ entries: some Encodable, as lines: @autoclosure () -> [String], broken: [Broken]) throws {
        for pack in packs() {
            if let problem = pack.problem { Console.warn("The pack \(pack.name) is skipped. \(problem)") }
        }
        if isJSON {
            try Console.printJSON(entries)
        } else {
            try Console.print(lines())
            try Console.printClean(broken.map { "\($0.id) cannot be played. \($0.problem)" })
        }
        // A broken third-party pack must not make an author's script fail.
        if broken.contains(where: { $0.pack == nil }) { throw ExitStatus.failed }
    }
}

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
