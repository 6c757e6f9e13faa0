package import BSON
import CloudPlatform
package import LabFormat
import LabSandbox
import PlatformCore
import QueryLanguage
import SimKernel

/// The rows of a `table` block.
package struct TableRows: Sendable {
    package static let maxRows = 50
    package static let maxColumns = 12

    package let columns: [String]
    /// Nil where a document does not have the field.
    package let cells: [[BSONValue?]]
    /// The total number of rows, including those beyond the limit.
    package let count: Int

    /// A list gives a row for each entry, and anything else one row. Values that are not documents go into a column `value`.
    init(_ value: BSONValue, columns chosen: [String]?) {
        let entries = value.rows
        let documents = entries.prefix(Self.maxRows).map(\.asRow)
        var seen: Set<String> = []
        let names = chosen ?? documents.flatMap { $0.map(\.key) }.filter { seen.insert($0).inserted }
        let columns = Array(names.prefix(Self.maxColumns))
        self.columns = columns
        cells = documents.map { document in
            columns.map { document[$0] ?? document.value(at: $0.split(separator: ".").map(String.init)) }
        }
        count = entries.count
    }
}

extension Session {
    /// The pictures of the introduction and of the steps so far, the current step's first.
    package var pictures: [ViewBlock] {
        var lines: Set<Int> = []
        let blocks: [ViewBlock] = plan.steps.prefix(stepNumber).reversed().flatMap(\.allPictures)
        return blocks.filter { lines.insert($0.line).inserted } + plan.lab.introPictures
    }

    /// The Markdown of a step's `alert` block; nil until the step has begun.
    package func alert(ofStep number: Int) -> String? { records[number: number]?.alert }

    /// The step's `caption` with its current values, as plain text.
    package var dashboardCaption: String? { step.caption.map { plan.values.plain(evaluator.filled($0.name).markdown) } }

    /// When the first alert rule began to fire, in seconds of virtual time.
    package var alertTime: Double? { state.sandbox.platform.firstAlertTime?.inSeconds }

    /// The value of a picture's key, with this learner's variables replaced.
    package func setting(_ key: String, of block: ViewBlock) -> String? { block[key].map(plan.replaced) }

    /// Evaluates a block's `rows` on a copy of the sandbox; nil if it has none.
    package func rows(of block: ViewBlock) -> Result<TableRows, EvaluationError>? {
        guard block["series"] == nil, let source = block["rows"] else { return nil }
        let columns = setting("columns", of: block)?.split(separator: ",").map(\.trimmed)
        // A cursor has no value until it is read.
        let list = "(rows => typeof rows?.toArray == \"function\" ? rows.toArray() : rows)"
        var evaluator = evaluator
        evaluator.provide(ViewBlock.actionsName, as: .array(actions.map(\.value)))
        return evaluator.result("\(list)(\n\(Substitution(plan.variables).shell(source))\n)")
            .map { TableRows($0, columns: columns) }
    }

    /// Why a picture shows nothing, or not all that it names; nil if it is complete.
    package func problem(with block: ViewBlock) -> String? {
        do throws(CommandError) {
            let last = setting("last", of: block)
            if let last { _ = try Span.parse(.string(last), named: "last") }
            guard let series = setting("series", of: block) else { return rows(of: block).flatMap(Self.problem) }
            var sandbox = state.sandbox
            let window: [BSONValue] = last.map { [["last": .string($0)]] } ?? []
            let samples = try sandbox.call("metrics.series", [.string(series)] + window).array ?? []
            return samples.isEmpty
                ? "It has no data after the solution. Start what `\(series)` measures, and wait." : nil
        } catch {
            return error.message
        }
    }

    private static func problem(with rows: Result<TableRows, EvaluationError>) -> String? {
        switch rows {
        case .failure(let error): return "Cannot evaluate `rows`. \(error.message)"
        case .success(let table):
            let empty = table.columns.indices.first { column in table.cells.allSatisfy { $0[column] == nil } }
            guard let empty, !table.cells.isEmpty else { return nil }
            return "No row has the field `\(table.columns[empty])`. Correct it in `columns`."
        }
    }
}

extension Lab {
    package var introPictures: [ViewBlock] { intro.compactMap { if case .view(let block) = $0 { block } else { nil } } }
}
