/// What `/metrics` reports. The raw value is the name without its prefix, and a counter's name ends in `_total`.
enum Metric: String, Sendable, Codable, CaseIterable {
    case build = "build_info"
    case startTime = "start_time_seconds"
    case draining
    case requests = "http_requests_total"
    case requestSeconds = "http_request_duration_seconds"
    case inputs = "inputs_total"
    case replayedInputs = "replayed_inputs_total"
    case openAttempts = "open_attempts"
    case workers
    case workerFailures = "worker_failures_total"
    case serverMemory = "server_memory_bytes"
    case workerMemory = "worker_memory_bytes"
    case workerMemoryLimit = "worker_memory_limit_bytes"
    case storeUp = "store_up"
    case storeWritable = "store_writable"
    case storeFault = "store_fault"
    case fullDiskProcesses = "store_full_disk_processes"
    case connections = "store_connections"
    case connectionsInUse = "store_connections_in_use"
    case connectionLimit = "store_connection_limit"
    case transactions = "store_transactions_total"
    case failedTransactions = "store_failed_transactions_total"
    case transactionSeconds = "store_transaction_seconds_total"
    case connectionWaitSeconds = "store_connection_wait_seconds_total"
    case waitingGrades = "grades_waiting"
    case oldestGradeSeconds = "grades_oldest_waiting_seconds"
    case refusedGrades = "grades_refused"
    case unavailablePlatforms = "platforms_unavailable"

    var name: String { "shardlab_" + rawValue }
    var isCounter: Bool { rawValue.hasSuffix("_total") }
    var type: String { self == .requestSeconds ? "histogram" : isCounter ? "counter" : "gauge" }

    var help: String {
        switch self {
        case .build: "Always 1, with the version as a label."
        case .startTime: "When the server started, in Unix time."
        case .draining: "1 while the server is stopping."
        case .requests: "Answered requests."
        case .requestSeconds: "Time until the response was ready."
        case .inputs: "Inputs of learners that were handled."
        case .replayedInputs: "Stored inputs that ran again, to open an attempt or to catch up with another server."
        case .openAttempts: "Attempts in the workers' memory."
        case .workers: "Running worker processes."
        case .workerFailures: "Workers that crashed, were killed or could not start. Each is replaced."
        case .serverMemory: "Resident memory of the server process."
        case .workerMemory: "Resident memory of all workers."
        case .workerMemoryLimit: "Above this, the largest worker is killed."
        case .storeUp: "1 if the database is responding."
        case .storeWritable: "1 if work can be saved."
        case .storeFault: "1 for the reason why work cannot be saved."
        case .fullDiskProcesses: "Processes in which a write has failed for lack of space in the last minute."
        case .connections: "Open connections to PostgreSQL."
        case .connectionsInUse: "Connections that are in a transaction."
        case .connectionLimit: "Maximum number of connections in all pools."
        case .transactions: "Transactions in PostgreSQL."
        case .failedTransactions: "Transactions that failed because of the database."
        case .transactionSeconds: "Time spent in transactions."
        case .connectionWaitSeconds: "Time spent waiting for a connection."
        case .waitingGrades: "Grades that have not been sent to their platform yet."
        case .oldestGradeSeconds: "Age of the oldest grade that is waiting to be sent."
        case .refusedGrades: "Grades that a platform has refused."
        case .unavailablePlatforms: "Platforms whose last request failed."
        }
    }
}
