import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import SimKernel

/// One run of inserter.py on a host: a driver with a session of its own, and the loop around it.
struct Inserter: Sendable {
    enum Phase: Sendable, Hashable {
        /// The driver looks for a server that it cannot reach.
        case selectingServer
        /// Between two groups of inserts, or before a repeated one.
        case sleeping
        /// The reply is in transit.
        case answered(BSONDocument)
        /// The cluster is working on the insert, and the driver polls for the reply.
        case waiting(OperationID)
        case ended
    }

    let instance: Instance
    /// The properties file's name, which identifies a run.
    let config: String
    let properties: InserterProperties
    let session: BSONDocument
    let began: Micros
    var phase = Phase.sleeping
    /// The number that is being inserted.
    var value: Int64 = 1
    /// Inserts remaining in the current group.
    var left = 0
    /// The insert in progress, and when it was last sent.
    var command = BSONDocument()
    var sent: Micros = 0
    /// Whether the driver has retried the current insert.
    var isRetry = false
    var transactions: Int64 = 0
    var inserted: Int64 = 0
    var retries: Int64 = 0
    var errors: Int64 = 0
    /// Whether its last insert failed.
    var isFailing = false
    /// Replica sets that the router knows have lost their primary, each with the term of the loss.
    var knownLosses: [(set: String, term: Int64)] = []

    /// time.sleep(0.5)
    static let pause: Micros = .milliseconds(500)
    /// time.sleep(0.1)
    static let retryDelay: Micros = .milliseconds(100)
    static let group: ClosedRange<Int64> = 10...15
    /// The log reports progress after every this many inserts.
    static let report: Int64 = 1_000

    var isRunning: Bool { phase != .ended }
    var logName: String {
        (config.hasSuffix(".properties") ? String(config.dropLast(".properties".count)) : config) + ".log"
    }

    func hash(into trace: inout TraceHash) {
        trace.combine(instance.id)
        trace.combine(config)
        trace.combine(began)
        trace.combine(value)
        trace.combine(inserted)
        trace.combine(errors)
        trace.combine(isRunning ? UInt64(1) : 0)
    }
}

/// The settings from inserter.py's properties file.
struct InserterProperties: Sendable, Hashable {
    /// What the application does about an insert that failed.
    enum OnError: String, Sendable {
        /// It continues with the next value.
        case skip
        /// It inserts the value once more, as a new document.
        case again = "repeat"
    }

    let connection: ConnectionString
    let namespace: Namespace
    let username: String?
    let password: String?
    let onError: OnError

    typealias Problem = PropertyFile.Problem

    init(_ text: String) throws(Problem) {
        let file = try PropertyFile(text, script: InserterSource.fileName)
        let uri = try file.required("uri")
        let name = file["namespace"] ?? "scale_test.inserts"
        connection = try ConnectionString(uri)
        do throws(CommandError) {
            namespace = try Namespace(parsing: name)
        } catch {
            throw Problem(message: "pymongo.errors.InvalidName: \(error.message)")
        }
        username = file["username"]
        password = file["password"]
        let choice = file["on_error"] ?? OnError.skip.rawValue
        guard let onError = OnError(rawValue: choice) else {
            throw Problem(message: "ValueError: on_error must be skip or repeat, not \(choice)")
        }
        self.onError = onError
    }
}
