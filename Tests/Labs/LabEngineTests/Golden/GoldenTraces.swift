/// State hashes after the scenarios of `GoldenTraceTests`, and the behaviour that they belong to.
enum GoldenTraces {
    static let behaviour = 23
    static let hashes = [
        "the shop, everything right and wrong": "913bd992ab39c16d",
        "a sharded collection under load, a shard joins": "6d0b14da8f80b891",
        "documents of all kinds": "e5ec2cb94ae7043b",
    ]
}
