package import BSON
import LabSandbox
package import ShellSyntax
import SimKernel

/// A call of `aggregate`, with the sandbox as it was before, so that parts of the pipeline can run again.
package struct SentPipeline: Sendable {
    package let collection: String
    package let stages: [BSONValue]
    let command: BSONDocument
    let database: String
    let node: String?
    let sandbox: CopyOnWrite<Sandbox>

    /// Runs other stages with the same options on a copy, and returns their first document.
    package func firstResult(of stages: [BSONValue]) throws(ShellError) -> BSONDocument? {
        var (copy, command) = (sandbox.value, command)
        command["pipeline"] = .array(stages)
        command["cursor"] = .document([:])
        let reply = copy.run(command, database: database, on: node)
        guard reply["ok"]?.truthy == true else { throw ShellError(server: reply, at: nil) }
        return reply.firstOfBatch?.document
    }

    /// Where a stage is written: in the last list that is as long as the pipeline, and has its name at that index.
    package func span(ofStage index: Int, in source: String) -> SourceSpan? {
        let code = QueryHints(source)
        // For each open bracket, the tokens at which its elements begin.
        var lists: [[Int]] = []
        var found: SourceSpan?
        for (position, token) in code.tokens.enumerated() {
            guard case .punctuator(let symbol) = token.kind else { continue }
            switch symbol {
            case .leftBracket, .leftParen, .leftBrace: lists.append([position + 1])
            case .comma where !lists.isEmpty: lists[lists.count - 1].append(position + 1)
            case .rightBracket, .rightParen, .rightBrace:
                let starts = lists.popLast()?.filter { $0 < position } ?? []
                if starts.count == stages.count, code[starts[index] + 1] == stages[index].document?.firstKey {
                    found = code.tokens[starts[index]].span
                }
            default: break
            }
        }
        return found
    }
}
