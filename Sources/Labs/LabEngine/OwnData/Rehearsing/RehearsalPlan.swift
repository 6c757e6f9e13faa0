package import BSON
import DataFiles
package import LabSandbox
package import QueryLanguage
import ShardCluster
import Wording

/// The data, key, indexes, queries and speed of a rehearsal.
package struct RehearsalPlan: Sendable {
    package let file: DataFile
    package let key: BSONDocument
    package let sizeBytes: Int64
    package let shards: Int
    /// In MB/s.
    package let copySpeed: Int
    /// Executions per second of each query.
    package let rate: Int
    package let indexes: [(key: BSONDocument, isUnique: Bool)]
    /// The options of `load.start`; nil without queries.
    package private(set) var load: BSONDocument?

    package static let defaultCopySpeed: Int = 40
    package static let defaultRate: Int = 100
    package static let tier: String = "M40"
    private static let rates: ClosedRange<Int> = 1...1_000_000
    private static let maxQueries: Int = 16
    private static let maxCopyDays: Int64 = 14

    /// - Parameter sizePlace: Where the user gives the size, such as `--size`.
    package init(
        _ report: KeyReport, of comparison: KeyComparison, on file: DataFile, for question: KeyQuestion,
        sizePlace: String
    ) throws(CommandError) {
        let options = comparison.options
        if let reason = report.refused { throw .badValue("MongoDB would refuse this key. \(reason) Choose another.") }
        guard let size = options.sizeBytes else {
            throw .badValue(
                "A rehearsal needs the size of the whole collection, such as 900GB. Give it in \(sizePlace).")
        }
        do { try file.data.check(standingFor: size) } catch {
            throw .badValue("\(error.message). \(error.remedy.replacing(DataSet.sizeAlternative, with: "")).")
        }
        guard options.shards <= Limits.shards, options.queries.count <= Self.maxQueries else {
            throw .badValue("A rehearsal can have at most \(Limits.shards) shards and \(Self.maxQueries) queries.")
        }
        self.file = file
        key = report.pattern.document
        sizeBytes = size
        shards = options.shards
        rate = try Self.number(question.rate, named: "rate", in: Self.rates) ?? Self.defaultRate
        copySpeed =
            try Self.number(question.copySpeed, named: "copying speed", in: SandboxConfiguration.copySpeeds)
            ?? Self.defaultCopySpeed
        let minSpeed = (size >> 20) / (Self.maxCopyDays * 86_400) + 1
        guard copySpeed >= minSpeed else {
            throw .badValue(
                "Copying \(Figure.bytes(size)) at \(copySpeed) MB/s takes more than the \(Self.maxCopyDays) days that "
                    + "can be rehearsed. Give a speed of at least \(minSpeed) MB/s.")
        }
        let unique = options.uniqueKeys.filter { $0 != ["_id": 1] }
        indexes =
            unique.map { ($0, true) }
            + comparison.indexes(for: report).filter { !unique.contains($0) }.map { ($0, false) }
        let queries = try comparison.loadQueries(rate: rate)
        if !queries.isEmpty { load = ["namespace": .string(file.namespace), "queries": .array(queries)] }
    }

    private static func number(_ text: String?, named name: String, in range: ClosedRange<Int>) throws(CommandError)
        -> Int?
    {
        guard let text else { return nil }
        guard let number = Int(text), range.contains(number) else {
            throw .badValue(
                "The \(name) must be a whole number from \(range.lowerBound) to \(Figure.grouped(Double(range.upperBound)))."
            )
        }
        return number
    }
}
