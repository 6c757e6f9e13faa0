import ShardCluster

/// Help on the database commands, which are run through `runCommand` and `adminCommand`.
enum CommandHelp {
    /// The arguments of the sharding commands that learners type most often.
    static let examples: [String: String] = [
        "addShard": #""shard-03""#,
        "balancerCollectionStatus": #""shop.orders""#,
        "clearJumboFlag": #""shop.orders", find: { customer: 5 }"#,
        "listShards": "1",
        "movePrimary": #""shop", to: "shard-02""#,
        "moveRange": #""shop.orders", min: { customer: MinKey }, toShard: "shard-02""#,
        "refineCollectionShardKey": #""shop.orders", key: { customer: 1, order: 1 }"#,
        "removeShard": #""shard-02""#,
        "split": #""shop.orders", middle: { customer: 100 }"#,
    ]

    /// Nil if there is no such command.
    static func text(_ name: String) -> String? {
        guard let command = CommandTable.definition(of: name) else { return nil }
        let method =
            switch command.scope {
            case .everywhere, .router: "db.runCommand"
            case .admin, .adminOnRouter, .adminOnMember: "db.adminCommand"
            }
        let call = "\(method)({ \(command.name): \(examples[command.name] ?? "...") })"
        let usage =
            examples[command.name] == nil ? "Run it with \(call), as in MongoDB's manual." : "For example: \(call)"
        return "\(command.name), a database command\n  \(command.help)\n  \(usage)"
    }
}
