import Foundation

/// How much memory this process may use: the machine's, or less in a container or a limited service.
enum MachineMemory {
    static var bytes: Int {
        let physical = Int(clamping: ProcessInfo.processInfo.physicalMemory)
        let groups = (try? String(contentsOfFile: "/proc/self/cgroup", encoding: .utf8)) ?? ""
        return min(physical, limit(groups: groups) { try? String(contentsOfFile: $0, encoding: .utf8) } ?? physical)
    }

    /// The lowest limit of the process's control groups and those above them; nil if there is none.
    ///
    /// - Parameter groups: lines such as `0::/system.slice/shardlab.service`.
    static func limit(groups: String, read: (String) -> String?) -> Int? {
        let own = groups.split(separator: "\n").first { $0.hasPrefix("0::/") }?.dropFirst(4) ?? ""
        var folder = "/sys/fs/cgroup"
        var found = read("\(folder)/memory.max").map { [$0] } ?? []
        for part in own.split(separator: "/") {
            folder += "/\(part)"
            if let limit = read("\(folder)/memory.max") { found.append(limit) }
        }
        return found.compactMap { Int($0.trimmingCharacters(in: .whitespacesAndNewlines)) }.min()
    }
}
