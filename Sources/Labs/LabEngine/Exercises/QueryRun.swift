import BSON
import LabShell
import ShardCluster
import ShardStorage

/// What the code of an exercise has returned and changed.
struct QueryRun: Sendable {
    let result: ShellResult
    /// Empty unless the exercise writes; nil if it is too large to compare.
    var change: DataChange? = DataChange()

    var value: BSONValue? { result.value }
    var error: ShellError? { result.error }
    var excess: BudgetExcess? { result.excess }
    var commands: [BSONDocument] { result.trace?.commands ?? [] }

    /// Whether the code ends with a write that succeeds even if it has nothing to do.
    var endsWithRepeatableWrite: Bool {
        guard let name = result.trace?.finalWrite, name != "insert" else { return false }
        let traits = CommandTable.definition(of: [name: 1])?.traits ?? []
        return name == "create" || name == "drop" || !traits.isDisjoint(with: [.changesDocuments, .mayStoreMore])
    }

    /// Whether there is a last value other than the acknowledgement of a write.
    var returnsData: Bool {
        guard let value else { return false }
        guard let write = result.trace?.finalWrite, write != "findAndModify" else { return true }
        // For example, drop() returns true, and createIndex() returns a name.
        return !value.rows.allSatisfy { row in
            row.document.map { $0.contains("acknowledged") || $0.contains("ok") } ?? !row.isNumber
        }
    }

    /// The names of the created indexes, except for default names.
    var indexNames: Set<String> {
        let names = commands.flatMap { $0["indexes"]?.array ?? [] }.compactMap { index -> String? in
            guard let key = index.document?["key"]?.document, let name = index.document?["name"]?.string else {
                return nil
            }
            return name == IndexSpec(key: key).name ? nil : name
        }
        return Set(names)
    }
}
