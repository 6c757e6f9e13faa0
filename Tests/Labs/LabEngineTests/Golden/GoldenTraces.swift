/// State hashes after the scenarios of `GoldenTraceTests`, and the behaviour that they belong to.
enum GoldenTraces {
    static let behaviour = 24
    static let hashes = [
        "the shop, everything right and wrong": "1ef92a600e6f3d4e",
        "a sharded collection under load, a shard joins": "7c69d30229c0399d",
        "documents of all kinds": "02b66fc256cc1a5d",
    ]
}
