/// Short names that tell the members of a set apart.
enum HostLabels {
    /// "db-1" for "db-1:27017", ":27018" if all share a host, and "…node-b" for "shard-01-node-b".
    static func labels(of addresses: [String], maxLength: Int = 10) -> [String] {
        let hosts = addresses.map { String($0.prefix { $0 != ":" }) }
        let ports = addresses.map { String($0.drop { $0 != ":" }) }
        if Set(hosts).count == 1, !ports[0].isEmpty, hosts.count > 1 || hosts[0] == "localhost" { return ports }
        guard Set(hosts).count == hosts.count else { return shortened(addresses, to: maxLength) }
        let names = hosts.map { $0.first?.isNumber == true ? $0 : String($0.prefix { $0 != "." }) }
        return shortened(Set(names).count == names.count ? names : hosts, to: maxLength)
    }

    /// Drops as much of the common start as is needed, and then the rest of that word.
    private static func shortened(_ names: [String], to maxLength: Int) -> [String] {
        guard let longest = names.map(\.count).max(), longest > maxLength, names.count > 1 else { return names }
        let first = Array(names[0])
        let common = names.map { name in zip(name, first).prefix { $0 == $1 }.count }.min() ?? 0
        let needed = min(common, longest - maxLength + 1)
        guard needed > 1 else { return names }
        let cut = (needed...common).first { "-_.".contains(first[$0 - 1]) } ?? needed
        return names.map { "\u{2026}" + $0.dropFirst(cut) }
    }
}
