import BSON
import Dispatch
import LabShell
import ShardCluster
import SimKernel

/// One connection string and its clients.
final class Endpoint {
    private let library: Libmongoc
    private(set) var address: ConnectionString
    private var main: DriverClient?
    /// A second client for commands with a timeout, so that abandoning one does not affect the user's cursors.
    private var side: DriverClient?
    private var hasAnswered = false
    private(set) var supportsRetryableWrites = false
    /// Each session's open transaction, with the recovery token that lets another router finish it.
    private var transactions: [BSONDocument: (number: BSONValue, recoveryToken: BSONValue?)] = [:]

    private static let cleanupTimeout: Micros = .seconds(3 as Int64)

    init(_ library: Libmongoc, _ address: ConnectionString) {
        self.library = library
        self.address = address
    }

    func run(_ command: BSONDocument, database: String, timeout: Micros?) -> BSONDocument {
        var command: BSONDocument = command
        let session: BSONDocument? = command["autocommit"] == nil ? nil : command["lsid"]?.document
        let isEnd: Bool = CommandTable.definition(of: command)?.traits.contains(.controlsTransaction) == true
        if let session, let number = command["txnNumber"] {
            if transactions[session]?.number != number { transactions[session] = (number, nil) }
            if isEnd, let token = transactions[session]?.recoveryToken { command["recoveryToken"] = token }
        }
        let reply: BSONDocument = send(command, database: database, timeout: timeout, stop: StopRequest.current)
        if let session, let token = reply["recoveryToken"] { transactions[session]?.recoveryToken = token }
        if let session, isEnd, reply["ok"]?.truthy == true, reply["writeConcernError"] == nil {
            transactions[session] = nil
        }
        return reply
    }

    /// Uses other credentials from now on, if the server accepts them.
    func reconnect(to other: ConnectionString) -> BSONDocument {
        let trial = Endpoint(library, other)
        let reply: BSONDocument = trial.run(["ping": 1], database: "admin", timeout: nil)
        guard reply["ok"]?.truthy == true else {
            trial.close()
            return reply
        }
        close()
        (address, main) = (other, trial.main)
        return ["ok": 1]
    }

    /// Aborts open transactions, which would otherwise hold their locks until they time out.
    func close(_ group: DispatchGroup? = nil) {
        for (session, transaction) in transactions {
            let abort: BSONDocument = [
                "abortTransaction": 1, "lsid": .document(session), "txnNumber": transaction.number, "autocommit": false,
            ]
            let request = Request(abort, database: "admin")
            // Only the main client's router knows the transaction.
            main?.start(request)
            if main != nil { _ = request.wait(timeout: Self.cleanupTimeout, stop: nil) }
        }
        main?.close(group)
        side?.close(group)
        (main, side, transactions) = (nil, nil, [:])
    }

    private func send(_ command: BSONDocument, database: String, timeout: Micros?, stop: StopRequest?) -> BSONDocument {
        let stopped = DriverFailure(.interrupted, "Stopped.")
        guard stop?.isRequested != true else { return stopped.reply(to: command) }
        let slot: ReferenceWritableKeyPath<Endpoint, DriverClient?> = timeout == nil ? \.main : \.side
        let client: DriverClient = self[keyPath: slot] ?? DriverClient(library, address, waitsForServer: hasAnswered)
        self[keyPath: slot] = client
        let request = Request(command, database: database)
        client.start(request)
        switch request.wait(timeout: timeout, stop: stop) {
        case .finished(.success(let answer)):
            (hasAnswered, supportsRetryableWrites) = (true, !answer.isFromStandalone)
            return answer.reply
        case .finished(.failure(let failure)):
            // Discard the client, because libmongoc would not retry the address for five seconds.
            if !hasAnswered { self[keyPath: slot].take()?.close() }
            return failure.reply(to: command)
        case .abandoned(let wasSent):
            self[keyPath: slot].take()?.close()
            if wasSent, timeout == nil {
                let kill: BSONDocument = ["killSessions": [command["lsid"] ?? .document(client.defaultSession)]]
                _ = send(kill, database: "admin", timeout: Self.cleanupTimeout, stop: nil)
            }
            let late = DriverFailure(.timedOut, "\(address.textWithoutSecrets) did not answer in time.")
            return (stop?.isRequested == true ? stopped : late).reply(to: command)
        }
    }
}
