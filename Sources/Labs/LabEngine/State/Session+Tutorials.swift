import BSON
package import DataFiles
package import LabFormat
import LabSandbox
import LabShell
import ShardCluster
import ShardStorage

/// What converting a tutorial needs besides inputs. Nothing here is recorded in the journal.
extension Session {
    package mutating func load(_ entry: DataEntry) throws(DataProblem) {
        guard let content = entry.file.content else { throw entry.file.readProblem }
        try state.sandbox.load(content.dataSet(entry.options).get(), into: entry.into)
    }

    /// Whether a process that was started on a host has joined a replica set.
    package var hasStartedSet: Bool { state.sandbox.cluster.servers.processes.contains { $0.place != nil } }

    /// The databases that have a collection or a view with this name.
    package func databases(with collection: String) -> [String] {
        let cluster = state.sandbox.cluster
        return (cluster.shards.flatMap(\.collections.names) + cluster.catalog.views.names)
            .filter { $0.collection == collection }.map(\.database)
    }

    /// The attributes of an exercise with this answer; nil if it fails, finds nothing, or is no query or write.
    package func exerciseAttributes(answer: String, question: String) -> [String]? {
        var sandbox = state.sandbox
        let run = QueryRun(result: state.shell.query(answer, on: &sandbox, needsValue: false))
        guard run.error == nil, let trace = run.result.trace, !answer.contains(/explain\(|\$sample\b/) else {
            return nil
        }
        let rows = run.returnsData ? run.value?.rows.filter { !$0.isNull && $0.double != 0 } ?? [] : []
        guard trace.mayHaveWritten || !rows.isEmpty && !run.commands.isEmpty else { return nil }
        let command = run.commands.last ?? [:]
        let stages = command["pipeline"]?.array?.compactMap(\.document) ?? []
        func isInResult(_ field: String) -> Bool {
            !field.contains(" ")
                && rows.contains { $0.document?.value(at: field.split(separator: ".").map(String.init)) != nil }
        }
        let lastSort = stages.last { $0.contains("$sort") || $0.contains("$group") }?["$sort"]
        let sorted = (command["sort"] ?? lastSort)?.document?.keys.prefix(while: isInResult) ?? []
        let picksDocuments = answer.contains(
            /limit\b|skip\b|(?:find|update|delete|replace)One|\.update\(|\$slice|\$first|\$last/)
        let groups = stages.compactMap { $0["$group"]?.document }
        let computed = (groups.flatMap(\.keys) + stages.compactMap { $0["$count"]?.string }).filter { $0 != "_id" }
        let collected = computed.filter { name in
            groups.contains { ["$push", "$addToSet"].contains($0[name]?.document?.firstKey) }
        }
        let projects = command["projection"]?.document?.isEmpty == false || stages.contains { $0.contains("$project") }
        let lists = [
            ("order", Array(rows.count > 1 ? sorted : []) + (picksDocuments ? ["$natural"] : [])),
            ("unordered", collected.filter(isInResult)),
            ("ignore", projects && groups.isEmpty && !question.contains(/(?:^|\W)_id\b/) ? ["_id"] : []),
            ("anyname", Set(computed.filter(isInResult)).sorted()),
        ]
        return (trace.mayHaveWritten ? ["keep"] : [])
            + lists.filter { !$1.isEmpty }.map { "\($0)=\($1.joined(separator: ","))" }
    }
}
