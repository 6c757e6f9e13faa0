import ArgumentParser
import Grading

/// The options that choose the columns of `--roster`.
struct RosterColumnOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The roster's column of names. Pass it twice for given and family names, in that order.",
            valueName: "title"))
    var nameColumn: [String] = []

    @Option(
        help: ArgumentHelp(
            "A column of the roster with IDs, logins or e-mail addresses. Repeatable.", valueName: "title"))
    var idColumn: [String] = []

    func validate() throws {
        if nameColumn.count > 2 { throw ValidationError("--name-column can be passed at most twice.") }
    }

    /// Nil without `--roster`.
    func roster(at path: String?) throws -> Roster? {
        if let path { return try Roster(path: path, nameColumns: nameColumn, idColumns: idColumn) }
        guard nameColumn.isEmpty else { throw ValidationError("--name-column requires --roster.") }
        guard idColumn.isEmpty else { throw ValidationError("--id-column requires --roster.") }
        return nil
    }
}
