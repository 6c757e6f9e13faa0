package import BSON
package import LabShell
import ShardCluster
import ShardStorage

/// What the code of an exercise has returned and changed.
package struct QueryRun: Sendable {
    package let result: ShellResult
    /// Empty unless the exercise writes; nil if it is too large to compare.
    package internal(set) var change: DataChange? = DataChange()

    package var value: BSONValue? { result.value }
    package var error: ShellError? { result.error }
    package var excess: BudgetExcess? { result.excess }
    package var commands: [BSONDocument] { result.trace?.commands ?? [] }

    /// Whether the code ends with a write that succeeds even if it has nothing to do.
    var endsWithRepeatableWrite: Bool {
        guard let name = result.trace?.finalWrite, name != "insert" else { return false }
        let traits = CommandTable.definition(of: [name: 1])?.traits ?? []
        return name == "create" || name == "drop" || !traits.isDisjoint(with: [.changesDocuments, .mayStoreMore])
    }

    /// Whether there is a last value other than the acknowledgement of a write.
    package var returnsData: Bool {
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
