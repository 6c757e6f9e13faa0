import ArgumentParser
import LabLibrary
import LabTerminal
import LabViews
import SystemIO

/// Lists the labs of the search path, course by course.
struct List: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "List the labs by course, in the recommended order.",
        discussion: """
            Your own labs come first, then those of installed packs, then the bundled ones. If several have the same \
            id, every command uses the first.
            """)

    @Flag(help: "Print a JSON array.")
    var json = false

    @Flag(help: "For screen readers: no columns.")
    var plain = false

    @Flag(help: "List only the courses.")
    var courses = false

    @Flag(help: "List the installed packs.")
    var packs = false

    @OptionGroup var labs: LabsOptions

    @OptionGroup var data: DataFolder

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

    private var surface: Surface { TerminalFacts.now().tableSurface(isPlain: plain) }

    func validate() throws {
        if courses, packs { throw ValidationError("--courses and --packs cannot be used together.") }
    }

    func run() throws {
        let library = try labs.searchPath(data)
        let installed = library.packStores.flatMap { $0.entries() }
        if packs { return try show(installed) }
        for pack in installed {
            if let problem = pack.problem { PackText.warn("The pack \(pack.name) is skipped. \(problem)") }
        }
        let courseEntries = library.courseNames().map { CourseEntry($0, in: library) }
        let brokenCourses = courseEntries.compactMap { Broken($0.id, $0.problem, pack: $0.pack) }
        if courses {
            return try show(courseEntries, as: CourseTable.all(courseEntries).lines(on: surface), broken: brokenCourses)
        }
        let entries = library.ids().map { LabEntry($0, in: library) }
        let listing = LabListing(labs: entries.filter { $0.problem == nil }, in: library, dataOptions: data.arguments)
        let broken = entries.compactMap { Broken($0.id, $0.problem, pack: $0.pack) }
        try show(entries, as: listing.lines(on: surface), broken: broken + (json ? [] : brokenCourses))
    }

    private func show(_ entries: some Encodable, as lines: @autoclosure () -> [String], broken: [Broken]) throws {
        if json {
            try Console.print(try JSONText.pretty(entries))
        } else {
            for line in lines() { try Console.print(line) }
            for entry in broken {
                try Console.print(TerminalText.cleanLine("\(entry.id) cannot be played. \(entry.problem)"))
            }
        }
        // An author's script must not fail because of a pack that somebody else made.
        if broken.contains(where: { $0.pack == nil }) { throw ExitStatus.failed }
    }

    private func show(_ packs: [InstalledPacks.Entry]) throws {
        for line in json ? [try JSONText.pretty(packs)] : PackListing.lines(packs, on: surface) {
            try Console.print(line)
        }
        if packs.contains(where: { $0.problem != nil }) { throw ExitStatus.failed }
    }
}
