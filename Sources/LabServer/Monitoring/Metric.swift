/// What `/metrics` reports. The raw value is the name without its prefix, and that of a counter ends in `_total`.
enum Metric: String, Sendable, Codable, CaseIterable {
    case build = "build_info"
    case startTime = "start_time_seconds"
    case draining
    case requests = "http_requests_total"
    case requestSeconds = "http_request_duration_seconds"
    case openAttempts = "open_attempts"
    case workers
    case workerFailures = "worker_failures_total"
    case serverMemory = "server_memory_bytes"
    case workerMemory = "worker_memory_bytes"
    case workerMemoryLimit = "worker_memory_limit_bytes"
    case storeUp = "store_up"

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
        case .openAttempts: "Attempts in the workers' memory."
        case .workers: "Running worker processes."
        case .workerFailures: "Workers that crashed, were killed or could not start. Each is replaced."
        case .serverMemory: "Resident memory of the server process."
        case .workerMemory: "Resident memory of all workers."
        case .workerMemoryLimit: "Above this, the largest worker is killed."
        case .storeUp: "1 if the database answers."
        }
    }
}
