import Foundation
import LabLibrary
import SystemIO

extension Benchmark {
    /// Measures the `scale-out` labs of one release, so that figures stay comparable when a lab is rewritten.
    static func onReleasedLabs(name: String, measure: @escaping @Sendable (LabSearchPath) throws -> BenchResult)
        -> Benchmark
    {
        Benchmark(name: name) { (_: LabSearchPath) in
            let (version, topic) = ("0.7.0", "scale-out")
            guard let released = LabsFolder.released(version: version) else {
                throw PlainError("The labs of \(version) are missing.", kind: .bug)
            }
            // Worker processes need the labs on disk.
            let folder = FileManager.default.temporaryDirectory.appending(path: "shardlab-bench-labs-\(getpid())")
            defer { try? FileManager.default.removeItem(at: folder) }
            try FileManager.default.createDirectory(
                at: folder.appending(path: topic), withIntermediateDirectories: true)
            for file in released.names(in: topic).map({ "\(topic)/\($0).md" }) {
                try Data(released.bytes(file) ?? []).write(to: folder.appending(path: file))
            }
            return try measure(LabSearchPath(own: LabsFolder(root: folder), labsOption: folder.path))
        }
    }
}
