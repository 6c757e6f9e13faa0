import ArgumentParser
import LabLibrary
import LabTerminal
import Storage

/// Lists the labs of the search path, course by course.
struct List: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "List the labs by course, in recommended order.",
        discussion: """
            Your own labs come first, then those of installed packs, then the bundled ones. If several have the same \
            id, every command uses the first. Exits with 1 if one of your own labs or courses cannot be played, \
            or with --packs, if a pack cannot be used.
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

    @OptionGroup var data: PackFolder

    func validate() throws {
        if courses, packs { throw ValidationError("--courses and --packs cannot be used together.") }
    }

    func run() throws {
        let listing = LibraryListing(try labs.searchPath(data), isJSON: json, isPlain: plain)
        if packs { return try listing.printPacks() }
        if courses { return try listing.printCourses() }
        try listing.printLabs(dataOptions: data.arguments)
    }
}
