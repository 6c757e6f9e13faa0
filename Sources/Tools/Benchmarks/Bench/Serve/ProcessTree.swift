import Foundation

/// A process and its children, as `/proc` describes them.
struct ProcessTree {
    let root: Int32

    /// User and system time.
    var cpuSeconds: Double {
        // utime, stime, and the same for children that have ended.
        let ticks = processes.flatMap { Self.stat(of: $0).dropFirst(11).prefix(4) }
        return ticks.compactMap { Double($0) }.reduce(0, +) / Double(sysconf(Int32(_SC_CLK_TCK)))
    }

    /// Pages that the processes share count once.
    var residentBytes: Int {
        processes.reduce(0) { sum, id in
            let size = Self.file("smaps_rollup", of: id).firstMatch(of: /\nPss:\s+(\d+) kB/)
            return sum + (size.flatMap { Int($0.1) } ?? 0) << 10
        }
    }

    var processes: [Int32] {
        let all: [String] = (try? FileManager.default.contentsOfDirectory(atPath: "/proc")) ?? []
        return [root] + all.compactMap { Int32($0) }.filter { Self.parent(of: $0) == root }
    }

    static func parent(of id: Int32) -> Int32? { stat(of: id).dropFirst().first.flatMap { Int32($0) } }

    /// Empty if there is no such process.
    static func file(_ name: String, of id: Int32) -> String {
        (try? String(contentsOfFile: "/proc/\(id)/\(name)", encoding: .utf8)) ?? ""
    }

    /// The fields after the program's name: state, parent, and so on.
    private static func stat(of id: Int32) -> [Substring] {
        file("stat", of: id).split(separator: ")").last?.split(separator: " ") ?? []
    }
}
