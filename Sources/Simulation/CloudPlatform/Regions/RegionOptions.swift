import Signatures
import SimKernel

extension MultiLeaderStore {
    static let options = [
        MethodOption("name", .text, "The store's name."),
        MethodOption("regions", .texts, "The regions that have a leader."),
        MethodOption(
            "policy", .choice(ConflictPolicy.allCases.map(\.rawValue)), "How conflicting writes are resolved."),
        MethodOption("clock", .choice(["hybrid", "wall"]), "The clock that timestamps writes.", default: "\"hybrid\""),
        MethodOption(
            "skew", .names("a document of regions, each with a span"), "How far clocks are ahead; \"-2s\" is behind."),
    ]
}

extension ProbeSpecification {
    static let options: [MethodOption] = [
        MethodOption("name", .text, "The probe's name."),
        MethodOption("from", .text, "The region where the client is."),
        MethodOption("store", .text, "The store that it queries."),
        MethodOption("collection", .text, "The collection that it queries, instead of a store."),
        MethodOption("reads", .number(0...1_000), "Reads per second, at least 0.001.", default: "0"),
        MethodOption("writes", .number(0...1_000), "Writes per second, at least 0.001.", default: "0"),
        MethodOption(
            "inserts", .number(0...1_000),
            "For a collection: new documents per second, instead of reads and writes of a fixed set of keys."),
        MethodOption("keys", .integer(1...100), "How many keys they are spread over.", default: "10"),
        MethodOption("duration", .span(0 ... .max), "How long it runs.", default: "\"1m\""),
        MethodOption("for", .span(0 ... .max), "The old name of duration.", isHidden: true),
        MethodOption("timeout", .span(0 ... .max), "The timeout of an operation.", default: "\"5s\""),
        MethodOption(
            "readPreference", .other("a mode or a document"),
            #"For a collection: which members serve reads, such as "primary", "secondary" or "nearest"."#),
        MethodOption(
            "readConcern", .names("a document"),
            #"For a collection: what reads may return, such as { level: "majority" }."#),
        MethodOption(
            "writeConcern", .names("a document"), "For a collection: what a write waits for, such as { w: 1 }."),
        MethodOption(
            "retry", .flag, "For a collection: whether a failed operation is sent once more.", default: "true"),
    ]
}

extension RegionUsers {
    static let options: [MethodOption] = [
        MethodOption("name", .text, "The users' name."),
        MethodOption("collection", .text, "The collection that they read and write.", default: "\"app.items\""),
        MethodOption("users", .names("a document of regions, each with a number"), "How many users there are."),
        MethodOption("uri", .text, "The connection string of all regions."),
        MethodOption(
            "uris", .names("a document of regions, each with a connection string"),
            "A connection string for each region."),
        MethodOption(
            "thinkTime", .span(0 ... .max), "Time between a response and the user's next request.", default: "\"1s\""),
        MethodOption("writeShare", .number(0...1), "The share of requests that write.", default: "0"),
        MethodOption("keys", .integer(1...10_000), "How many documents are read and written.", default: "100"),
        MethodOption("readWork", .span(0 ... .minutes(1)), "Processor time of a read."),
        MethodOption("writeWork", .span(0 ... .minutes(1)), "Processor time of a write."),
        MethodOption("duration", .span(1 ... .max), "How long they stay.", default: "\"30s\""),
    ]
}
