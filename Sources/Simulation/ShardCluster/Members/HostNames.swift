/// Host names with MongoDB's default port of each role, for example "shard-01-a.shardlab.test:27018".
enum HostNames {
    static let domain = "shardlab.test"
    /// mongos, and the members of a standalone replica set.
    static let routerPort = 27017
    /// `mongod --shardsvr`.
    static let shardPort = 27018
    /// `mongod --configsvr`.
    static let configPort = 27019

    static func member(_ index: Int, of set: String, port: Int) -> String {
        "\(set)-\(letters(index)).\(domain):\(port)"
    }

    static func router(_ index: Int) -> String { "router-\(index + 1).\(domain):\(routerPort)" }

    /// "host:port" without the port.
    static func host(of address: String) -> String { String(address.prefix { $0 != ":" }) }

    static func port(of address: String) -> Int? { Int(address.drop { $0 != ":" }.dropFirst()) }

    static func isLocal(_ address: String) -> Bool { ["localhost", "127.0.0.1"].contains(host(of: address)) }

    /// Whether a ready-made cluster can have a server there: the name is in the sandbox's domain, or has no domain.
    static func resolves(_ address: String) -> Bool {
        let name = host(of: address).lowercased()
        return !name.contains(".") || name.drop { $0 != "." }.dropFirst() == domain
    }

    /// 0 is a, 25 is z, 26 is aa.
    private static func letters(_ index: Int) -> String {
        let letter = String(UnicodeScalar(UInt8(97 + index % 26)))
        return index < 26 ? letter : letters(index / 26 - 1) + letter
    }
}
