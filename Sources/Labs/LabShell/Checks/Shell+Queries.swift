import BSON
package import LabSandbox
import ShardCluster
import ShellSyntax
package import Signatures

extension Shell {
    package static let maxResultRows: Int = 100_000

    /// Runs code on a copy of this shell for its last value, which is not printed. A cursor is read to its end.
    ///
    /// With `needsValue`, the result has either a value or an error. With a budget, the run is measured, and becomes the
    /// sandbox's `lastMeasuredRequest`.
    package func query(
        _ source: String, on sandbox: inout Sandbox, needsValue: Bool = true, rewrite: QueryTrace.Rewrite? = nil,
        budget: [CostMeasure: Int] = [:]
    ) -> ShellResult {
        let program: Program
        do { program = try Parser.parse(source).get() } catch {
            return ShellResult(error: ShellError(error))
        }
        guard let last = program.statements.last else {
            return ShellResult(error: ShellError("", "There is no code to run.", remedy: "Write a query first."))
        }
        var shell = self
        var value: BSONValue?
        var pipeline: SentPipeline?
        let meter = budget.isEmpty ? nil : RequestMeter()
        var result = shell.evaluate(on: &sandbox, start: nil, limits: .check) { (machine) throws(Interruption) in
            machine.onAggregate = { pipeline = $0 }
            machine.queryTrace = QueryTrace(rewrite: rewrite)
            machine.requestMeter = meter
            _ = try machine.run(program.statements)
            if !needsValue, case .undefined = machine.completion { return .undefined }
            value = try machine.lastValue(at: last.span)
            return .undefined
        }
        result.value = value
        result.pipeline = pipeline
        guard let meter else { return result }
        result.excess = meter.excess(over: budget)
        sandbox.lastMeasuredRequest = MeasuredRequest(
            title: "Your code", costs: meter.costs, budget: budget,
            problem: result.excess.map { "Your code \($0.phrase)." }, accesses: meter.accesses,
            cluster: sandbox.cluster, original: sandbox.cluster)
        return result
    }
}

extension Machine {
    fileprivate mutating func lastValue(at span: SourceSpan) throws(Interruption) -> BSONValue {
        let noValue = ShellError(
            "", "The code has no result.", remedy: "End it with a query, without assigning or printing it.")
        let tooLarge = ShellError(
            "", "The result has more than \(Shell.maxResultRows) documents.", remedy: "Filter or group them.")
        let last = completion
        if case .undefined = last { throw .error(noValue) }
        if case .object(let reference) = last {
            switch state.heap[reference] {
            case .cursor:
                var rows: [BSONValue] = []
                while let row = try nextValue(of: reference, at: span) {
                    guard rows.count < Shell.maxResultRows else { throw .error(tooLarge) }
                    rows.append(try bson(of: row, at: span))
                }
                return .array(rows)
            case .array(let rows) where rows.count > Shell.maxResultRows: throw .error(tooLarge)
            case .function, .method, .collection, .database:
                throw .error(ShellError("", noValue.message, at: span, remedy: "End it with a call, such as find()."))
            default: break
            }
        }
        return try bson(of: last, at: span)
    }
}
