import Signatures
import SimKernel

extension ClientSpecification {
    static let options: [MethodOption] =
        [
            MethodOption("uri", .text, "A connection string; its options are applied too."),
            MethodOption("replicaSet", .text, "The shard whose members it connects to directly."),
            MethodOption("from", .text, "The region where the application runs; the lab's region by default."),
            MethodOption("instances", .integer(1...instanceLimit), "Processes of the application.", default: "1"),
            MethodOption(
                "readPreference", .other("a mode or a document as drivers take it"), "Which members serve reads.",
                default: "\"primary\""),
            MethodOption("readPreferenceTags", .other("an array of documents"), "Tags that a member must have."),
            MethodOption("maxStalenessSeconds", .integer(0 ... .max), "How far behind a secondary may be."),
            MethodOption("readConcern", .other("a level or a document"), "What reads may return."),
            MethodOption(
                "writeConcern", .names("a document"), "What a write waits for.", default: "{ w: \"majority\" }"),
            MethodOption("retryReads", .flag, "Whether a failed read is sent once more.", default: "true"),
            MethodOption("retryWrites", .flag, "Whether a failed write is sent once more.", default: "true"),
        ] + PoolSettings.options
}

extension PoolSettings {
    static let options = [
        MethodOption(
            "maxPoolSize", .integer(0...sizeLimit),
            "Maximum connections per server; 0 for as many as the sandbox allows.", default: "100"),
        MethodOption("minPoolSize", .integer(0...sizeLimit), "Minimum connections per server.", default: "0"),
        MethodOption(
            "maxConnecting", .integer(1...sizeLimit), "Connections that a pool establishes at once.", default: "2"),
        time("maxIdleTimeMS", "When an idle connection is closed; 0 for never.", default: "0"),
        time("waitQueueTimeoutMS", "How long a request waits for a connection; 0 for no limit.", default: "0"),
        time("serverSelectionTimeoutMS", "How long a request waits for a suitable server.", from: 1, default: "30000"),
        time("socketTimeoutMS", "How long a request waits for an answer; 0 for no limit.", default: "0"),
        time(
            "timeoutMS",
            "The time for a whole request, retries included; 0 for no limit. It replaces waitQueueTimeoutMS and socketTimeoutMS.",
            default: "0"),
        time("heartbeatFrequencyMS", "Time between two checks of a server.", from: 500, default: "10000"),
        time(
            "localThresholdMS", "How much a member's round-trip time may exceed that of the nearest suitable member.",
            default: "15"),
    ]

    private static func time(
        _ name: String, _ summary: String, from low: Int64 = 0, default standard: String
    ) -> MethodOption {
        MethodOption(name, .integer(low...86_400_000), summary, default: standard)
    }
}

extension DriverURI {
    /// Options that only a connection string has, under the names that its parser gives them.
    static let options = [
        MethodOption("readConcernLevel", .text, "What reads may return."),
        MethodOption("w", .other("a number or a word"), "Members that a write waits for."),
        MethodOption("journal", .flag, "Whether a write waits for the journal."),
        MethodOption("wtimeoutMS", .integer(0 ... .max), "Timeout of the write concern."),
    ]
}

extension RunSpecification {
    static let options: [MethodOption] = [
        MethodOption("name", .text, "The run's name; run-1, run-2 and so on by default."),
        MethodOption("pool", .text, "The pool for reads and writes."),
        MethodOption("reads", .text, "The pool for reads, if there are two."),
        MethodOption("writes", .text, "The pool for writes, if there are two."),
        MethodOption(
            "clients", .integer(1...userLimit), "Concurrent users; each waits for a response before the next request."),
        MethodOption(
            "thinkTime", .span(0 ... .max), "Time between a response and the user's next request.", default: "0"),
        MethodOption("rate", .number(0.001...100_000), "Requests per second, in place of clients."),
        MethodOption("writeShare", .number(0...1), "The share of requests that write.", default: "0"),
        MethodOption(
            "readYourWrites", .flag, "Whether each user writes, and then reads what it wrote.", default: "false"),
        MethodOption("causal", .flag, "Whether these reads are causally consistent.", default: "false"),
        MethodOption("collection", .text, "The collection.", default: "\"app.items\""),
        MethodOption("keys", .integer(1...10_000), "How many documents are read and written.", default: "100"),
        work("readWork", "Processor time of a read; calculated from the tier by default."),
        work("writeWork", "Processor time of a write; calculated from the tier by default."),
        work("readDisk", "Disk time of a read."), work("writeDisk", "Disk time of a write."),
        MethodOption(
            "contention", .number(0...1), "The slowdown for each operation beyond a member's cores.",
            default: String(RunSpecification.defaultContention)),
        MethodOption("slow", .document(slow), "Some reads that take longer on the disk."),
        MethodOption("duration", .span(1 ... .max), "How long it runs.", default: "\"30s\""),
    ]

    private static let slow = [
        MethodOption("share", .number(0...1), "The share of reads."),
        MethodOption("takes", .span(0 ... .max), "How much longer they take."),
    ]

    private static func work(_ name: String, _ summary: String) -> MethodOption {
        MethodOption(name, .span(0 ... .minutes(1)), summary)
    }
}
