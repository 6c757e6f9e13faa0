import BSON
import LabEngine
import LabSandbox
import QueryLanguage
import ShardCluster
import SimKernel

/// Keeps the port's sockets and the attempt's connections in sync.
///
/// Opening and closing are only recorded together with a command, and `ping` is answered here, so an idle client adds
/// nothing to the journal.
struct ConnectionLedger {
    private struct Socket {
        let application: String
        /// Whether the attempt has recorded its opening.
        var isRecorded = false
        var isWaiting = false
    }

    private var sockets: [Int: Socket] = [:]
    /// The attempt's connections after the last batch.
    private var recorded: [Int] = []
    private var answers: [ClientAnswer] = []
    private var closesAll = false
    /// The time from the last batch until a waiting command is due; nil if none is waiting.
    private(set) var nextWait: Micros?

    var hasConnections: Bool { sockets.values.contains(where: \.isRecorded) }

    /// The events to record. Virtual time advances by `elapsed`, the wall time since the last batch, only while a
    /// command is waiting.
    mutating func batch(_ events: [ClientEvent], elapsed: Micros) -> [ExternalEvent] {
        var batch: [ExternalEvent] = nextWait.map { [.wait(min(elapsed, $0))] } ?? []
        for event in events {
            switch event {
            case .opened(let client, let application, _):
                sockets[client.connection ?? 0] = Socket(application: application ?? "")
            case .closed(let client): sockets[client.connection ?? 0] = nil
            case .command(let command): batch += begin(command)
            }
        }
        guard !batch.isEmpty else { return [] }
        return batch + recorded.filter { sockets[$0] == nil }.map(ExternalEvent.close)
    }

    private mutating func begin(_ command: ClientCommand) -> [ExternalEvent] {
        guard let number = command.client.connection, let socket = sockets[number] else {
            answers.append(ClientAnswer(client: command.client, reply: nil))
            return []
        }
        if let reply = Self.immediateReply(to: command.document) {
            answers.append(ClientAnswer(client: command.client, reply: reply))
            return []
        }
        sockets[number]?.isWaiting = true
        let opening: [ExternalEvent] = socket.isRecorded ? [] : [.open(number, application: socket.application)]
        return opening + [.command(number, database: command.database, command.document)]
    }

    private static func immediateReply(to command: BSONDocument) -> BSONDocument? {
        if command.firstKey == "ping" { return ["ok": 1.0] }
        // The wire protocol limits the depth of each document, but a journal is read with the limit for the whole command.
        guard (try? BSONDocument(bytes: command.bytes)) == nil else { return nil }
        return CommandError.badValue("In a lab, a command may be nested \(BSONLimits.depth) levels deep at most.").reply
    }

    /// Applies the result of a batch, which is nil if the outcome is unknown.
    mutating func finish(_ batch: [ExternalEvent], with result: ExternalResult?) {
        guard let result else {
            closeAll()
            return
        }
        if let refusal = result.refusal {
            for case .command(let number, _, _) in batch {
                answer(number, CommandError.illegalOperation(refusal).reply)
            }
            // Time cannot advance, so the commands that were already waiting would never finish.
            if nextWait != nil { closeAll() }
            return
        }
        for case .open(let number, _) in batch { sockets[number]?.isRecorded = true }
        for reply in result.replies { answer(reply.connection, reply.document) }
        recorded = result.connections
        let known = Set(recorded)
        for (number, socket) in sockets where socket.isRecorded && !known.contains(number) {
            // An idle connection is only lost by an undo or a change of the attempt, which ends all of them.
            guard socket.isWaiting else { return closeAll() }
            answer(number, nil)
        }
        nextWait = sockets.values.contains(where: \.isWaiting) ? result.nextWait : nil
    }

    mutating func takeAnswers() -> (answers: [ClientAnswer], closesAll: Bool) {
        defer { (answers, closesAll) = ([], false) }
        return (answers, closesAll)
    }

    /// A nil reply closes the socket.
    private mutating func answer(_ number: Int, _ reply: BSONDocument?) {
        guard sockets[number]?.isWaiting == true else { return }
        answers.append(ClientAnswer(client: ClientID(connection: number), reply: reply))
        if reply == nil { sockets[number] = nil } else { sockets[number]?.isWaiting = false }
    }

    private mutating func closeAll() {
        for number in sockets.keys.sorted() { answer(number, nil) }
        (sockets, nextWait, closesAll) = ([:], nil, true)
    }
}
