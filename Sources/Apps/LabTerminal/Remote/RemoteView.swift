import BSON
import LabShell
import LabViews
import SystemIO

/// Handles the read-only session commands, such as `:topology`, on a real cluster.
struct RemoteView {
    let shell: RemoteShell
    let surface: Surface

    static let words: [(call: String, what: String)] = [
        (":topology", "show shards, ranges and today's migrations"),
        (":replication", "show replica set members, their states and lag"),
        (":help [NAME]", "show this list, or explain a method (sh.moveRange)"),
        (":quit", "exit; open transactions are aborted"),
    ]

    private var catalog: RemoteCatalog { RemoteCatalog(shell.cluster) }

    func lines(_ word: String, _ argument: String) -> Result<[String], PlainError> {
        do throws(ShellError) {
            switch word {
            case "topology":
                return .success(try RemoteTopology(catalog: catalog).lines(on: surface, date: shell.cluster.date))
            case "replication": return .success(try replication())
            case "help": return help(argument)
            default:
                // :explain evaluates its argument, which is only safe on a copy.
                let hints: [String: String] = ["explain": "Add .explain() to the query.", "scene": "Try :topology."]
                let hint: String = hints[word] ?? "Type :help for a list."
                return .failure(PlainError(":\(word) is not available on a real cluster. \(hint)"))
            }
        } catch {
            return .failure(PlainError(error.text))
        }
    }

    private func replication() throws(ShellError) -> [String] {
        var sets: [ReplicationPicture.ReplicaSet] = []
        var problems: [String] = []
        for (name, host) in try catalog.replicaSets() {
            do throws(ShellError) {
                let status: BSONDocument = try catalog.ask(["replSetGetStatus": 1], ofSet: host)
                sets.append(
                    .init(status: status, configuration: try? catalog.ask(["replSetGetConfig": 1], ofSet: host)))
            } catch {
                problems += surface.sentence(TerminalText.cleanLine("\(name): \(error.text)"))
            }
        }
        let hasOnlyProblems: Bool = sets.isEmpty && !problems.isEmpty
        return (hasOnlyProblems ? [] : ReplicationText.lines(ReplicationPicture(sets: sets), on: surface)) + problems
    }

    private func help(_ name: String) -> Result<[String], PlainError> {
        guard name.isEmpty else {
            return ShellHelp.lines(name) { shell.run($0) }.map { HelpLines.broken($0, on: surface) }
        }
        let width: Int = Self.words.map(\.call.count).max() ?? 0
        return .success(
            HelpLines.broken(Self.words.map { "\($0.call.padded(to: width))  \($0.what)" }, on: surface)
                + surface.sentence("Anything else is run in the shell. Type help to list its namespaces.")
                + surface.sentence("Ctrl-C interrupts a running command or discards an incomplete input."))
    }
}
