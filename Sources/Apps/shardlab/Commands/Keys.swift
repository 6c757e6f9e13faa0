import ArgumentParser
import BSON
import DataFiles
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
            Shows for each key whether its values can be split, whether inserts crowd into one chunk, and how many \
            shards each query asks. A sample can rule a key out, but cannot prove it good. The command also proposes \
            indexes, and needs no cluster. The file must be a fair sample of the collection.
            """)

    @Argument(help: "A CSV, JSON or BSON file, which may be gzipped. Use - for standard input.", completion: .file())
    var file: String

    @Option(help: "A key to try, such as '{ tenant: 1 }'. Can be repeated. Without it, keys are proposed.")
    var key: [String] = []

    @Option(
        help:
            #"A query, update, delete, filter or pipeline, such as 'db.orders.find({ tenant: "$$doc.tenant" }).limit(20)'. Can be repeated."#
    )
    var query: [String] = []

    @Option(
        help: ArgumentHelp("The fields of a unique index, such as tenant,number. Can be repeated.", valueName: "fields")
    )
    var unique: [String] = []

    @Option(
        help: ArgumentHelp(
            "The field that gives the order of arrival. Otherwise it is guessed from ObjectIds and dates.",
            valueName: "field"))
    var order: String?

    @Option(help: "The size of the whole collection, such as 500GB.")
    var size: String?

    @Option(help: "The number of shards to plan for.")
    var shards: Int = KeyComparison.Options().shards

    @Flag(help: "Play the migration for one --key at --size, with the balancer and with resharding.")
    var rehearse = false

    @Option(help: "With --rehearse: how often each query runs per second. (default: \(RehearsalPlan.defaultRate))")
    var rate: String?

    @Option(
        help: ArgumentHelp(
            "With --rehearse: how fast a shard receives data. (default: \(RehearsalPlan.defaultCopySpeed))",
            valueName: "MB/s"))
    var copySpeed: String?

    @OptionGroup var reading: DataFileOptions

    @Flag(help: "Print JSON.")
    var json = false

    func validate() throws {
        guard rehearse || rate == nil && copySpeed == nil else {
            throw ValidationError("--rate and --copy-speed require --rehearse.")
        }
        guard !rehearse || key.count == 1 else { throw ValidationError("--rehearse requires exactly one --key.") }
    }

    func run() throws {
        let data = try reading.file(at: file)
        let question = KeyQuestion(
            keys: key, queries: query, unique: unique, order: order, size: size, shards: String(shards), rate: rate,
            copySpeed: copySpeed)
        var comparison: KeyComparison
        var rehearsal: Rehearsal?
        do throws(CommandError) {
            comparison = try question.answer(on: data)
            if rehearse {
                rehearsal = try Rehearsal(
                    RehearsalPlan(comparison.keys[0], of: comparison, on: data, for: question, sizePlace: "--size"))
            }
        } catch {
            throw PlainError(TerminalText.cleanLine(error.message))
        }
        if let types = data.data.guessedTypes {
            comparison.notes.insert(DataFileOptions.text(of: types, in: data.name), at: 0)
        }
        guard !json else {
            return try Console.print(
                ExtendedJSON.relaxed(.document(comparison.document.setting("rehearsal", rehearsal?.json))))
        }
        let surface = TerminalFacts.now().tableSurface(isPlain: false)
        let figures = rehearsal.map { [""] + RehearsalText($0).lines(on: surface) } ?? []
        try Console.print(KeysText(comparison).lines(file: data.name, on: surface) + figures)
    }
}
