import Foundation

/// How much memory a server may use: the machine's, or less in a container, in a limited service or under `ulimit`.
package enum MachineMemory {
    package static var bytes: Int {
        let physical = Int(clamping: ProcessInfo.processInfo.physicalMemory)
        let groups = (try? String(contentsOfFile: "/proc/self/cgroup", encoding: .utf8)) ?? ""
        let group = limit(groups: groups) { try? String(contentsOfFile: $0, encoding: .utf8) }
        return min(physical, group ?? physical, limit(RLIMIT_AS), limit(RLIMIT_DATA))
    }

    /// The lowest limit of the process's control groups and those above them; nil if there is none.
    ///
    /// - Parameter groups: lines such as `0::/system.slice/shardlab.service`, or `4:memory:/docker/1f` in version 1.
    static func limit(groups: String, read: (String) -> String?) -> Int? {
        let hierarchies = [
            (controller: "", root: "/sys/fs/cgroup", file: "memory.max"),
            (controller: "memory", root: "/sys/fs/cgroup/memory", file: "memory.limit_in_bytes"),
        ]
        let lines = groups.split(separator: "\n").map { $0.split(separator: ":", omittingEmptySubsequences: false) }
        var found: [String?] = []
        for (controller, root, file) in hierarchies {
            let own: Substring = lines.first { $0.count == 3 && $0[1] == controller }?[2] ?? ""
            var folder = root
            found.append(read("\(folder)/\(file)"))
            for part in own.split(separator: "/") {
                folder += "/\(part)"
                found.append(read("\(folder)/\(file)"))
            }
        }
        return found.compactMap { Int($0?.trimmingCharacters(in: .whitespacesAndNewlines) ?? "") }.min()
    }

    private static func limit(_ resource: __rlimit_resource) -> Int {
        var limit = rlimit()
        return getrlimit(__rlimit_resource_t(resource.rawValue), &limit) == 0 ? Int(clamping: limit.rlim_cur) : .max
    }
}
