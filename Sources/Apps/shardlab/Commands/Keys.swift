import ArgumentParser
import BSON
import LabEngine
import LabSandbox
import LabTerminal
import LabViews
import QueryLanguage
import SystemIO

struct Keys: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Compare shard keys on an export of your data.",
        discussion: """
            Shows for each key whether its values can be split, whether inserts crowd into one chunk, and which \
            queries ask every shard. It needs no cluster. The file must be a fair sample of the collection.
            """)

    @Argument(help: "A CSV or JSON file. Use - for standard input.", completion: .file())
    var file: String

    @Option(help: "A key to try, such as '{ tenant: 1 }'. Can be repeated. Without it, keys are proposed.")
    var key: [String] = []

    @Option(help: #"A filter or pipeline, such as '{ tenant: "$$doc.tenant" }'. Can be repeated."#)
    var query: [String] = []

    @Option(
        help: ArgumentHelp("The fields of a unique index, such as tenant,number. Can be repeated.", valueName: "fields")
    )
    var unique: [String] = []

    @Option(
        help: ArgumentHelp(
            "The field that gives the order of arrival. Defaults to ObjectIds, or the only date.", valueName: "field"))
    var order: String?

    @Option(help: "The size of the whole collection, such as 500GB.")
    var size: String?

    @OptionGroup var reading: DataFileOptions

    @Flag(help: "Print JSON.")
    var json = false

    func run() throws {
        let data = try reading.file(at: file)
        let comparison: KeyComparison
        do {
            comparison = try KeyQuestion(keys: key, queries: query, unique: unique, order: order, size: size).answer(
                on: data)
        } catch {
            throw PlainError(TerminalText.cleanLine(error.message))
        }
        guard !json else { return try Console.print(ExtendedJSON.relaxed(.document(comparison.document))) }
        try Console.print(
            KeysText(comparison).lines(file: data.name, on: TerminalFacts.now().tableSurface(isPlain: false)))
    }
}
