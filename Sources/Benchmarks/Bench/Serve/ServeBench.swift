package import Foundation
import LabLibrary

/// The parts of the benchmark `serve`, which takes about ten minutes as a whole.
package enum ServePart: String, CaseIterable, Sendable {
    case lesson, solving, pages, costs
}

extension Benchmark {
    /// A class in its browsers: `shardlab serve` in a process of its own, and learners in all labs.
    ///
    /// - Parameter program: the server; this program by default.
    package static func serve(program: URL? = nil, parts: [ServePart] = ServePart.allCases) -> Benchmark {
        Benchmark(
            name: "serve",
            figures: {
                let program = program ?? URL(filePath: "/proc/self/exe").resolvingSymlinksInPath()
                let folder = FileManager.default.temporaryDirectory.appending(path: "shardlab-bench-\(getpid())")
                defer { try? FileManager.default.removeItem(at: folder) }
                return try parts.flatMap { try figures(of: $0, program, data: folder.appending(path: $0.rawValue)) }
            })
    }

    private static func figures(of part: ServePart, _ program: URL, data: URL) throws -> [BenchResult] {
        switch part {
        case .lesson:
            let lesson = try Lesson(program: program, data: data, lines: BenchLearner.ordinary)
            return [
                .p90("serve-p90", lesson.outcome, of: "inserts, queries, short waits and checks", wanted: 0.05),
                .replay("serve-return", try lesson.returnTimes(), wanted: 0.05),
            ]
        case .solving:
            let lesson = try Lesson(program: program, data: data, lines: BenchLearner.solution)
            return [
                .p90("serve-solving", lesson.outcome, of: "the labs' solutions, with their long waits", wanted: nil),
                .replay("serve-solved", try lesson.returnTimes(), wanted: 0.05),
            ]
        case .pages: return try classPages(of: program)
        case .costs: return try costs(of: program, in: data)
        }
    }

    private static func classPages(of program: URL) throws -> [BenchResult] {
        guard let small = try LargeClass(learners: 250, program: program),
            let large = try LargeClass(learners: 1_000, program: program)
        else { return [] }
        func conditions(_ page: String, _ quarter: Double) -> String {
            Conditions.with("\(page) for 1,000 learners in six labs; \(BenchTable.figure(quarter)) s for 250")
        }
        return [
            .time(
                "serve-dashboard", seconds: large.dashboard, wanted: 0.1,
                conditions: conditions("the dashboard", small.dashboard)),
            .time(
                "serve-grades", seconds: large.grades, wanted: 1, conditions: conditions("the CSV file", small.grades)),
        ]
    }

    private static func costs(of program: URL, in folder: URL) throws -> [BenchResult] {
        let labs = LabsFolder.bundled.ids().count
        let cpu = try ServeCost.secondsPerInput(program: program, data: folder.appending(path: "cpu"))
        // Few enough that a server evicts none of them.
        let few = try ServeCost.memory(program: program, attempts: 40 * labs)
        let many = try ServeCost.memory(program: program, attempts: 5_000)
        let sizes = try ServeCost.compressedBytes(program: program, data: folder.appending(path: "sizes"))
        return [
            .size(
                "serve-page", bytes: sizes.page, wanted: 80_000,
                conditions: "the largest first page of all labs with its styles and scripts, compressed"),
            .size(
                "serve-playback", bytes: sizes.playback, wanted: 300_000,
                conditions: "the largest playback in the solutions of all labs, compressed"),
            .time(
                "serve-cpu", seconds: cpu.seconds, wanted: 0.002,
                conditions: Conditions.with(
                    "user and system CPU time of the server per input, including its page and its commit; mean of "
                        + "\(cpu.inputs) inserts, queries, short waits and checks in all labs")),
            .size(
                "serve-attempt", bytes: few.bytesPerAttempt, wanted: 600_000,
                conditions: "growth of the server's memory per open attempt, with 40 on each of \(labs) labs"),
            .size(
                "serve-memory", bytes: many.totalBytes, wanted: 4 << 30,
                conditions: "memory of the server with 5,000 open attempts on \(labs) labs, each with an input"),
        ]
    }
}

extension BenchResult {
    fileprivate static func p90(
        _ name: String, _ work: Lesson.Outcome, of inputs: String, wanted: Double?
    ) -> BenchResult {
        let percentile = { (percent: Int) in work.times[work.times.count * percent / 100] }
        return .time(
            name, seconds: percentile(90), wanted: wanted,
            conditions: Conditions.with(
                "\(Lesson.learners) learners with a request every two seconds each, \(work.times.count) in all: "
                    + "pages, and \(inputs); the dashboard is open; "
                    + "p50 \(BenchTable.figure(percentile(50))) s, p99 \(BenchTable.figure(percentile(99))) s, "
                    + "\(work.failures) failures; server and clients on this machine"))
    }

    fileprivate static func replay(_ name: String, _ times: [Double], wanted: Double) -> BenchResult {
        .time(
            name, seconds: times[times.count / 2], wanted: wanted,
            conditions: Conditions.with(
                "the page of such an attempt when it is not in memory, replayed from its journal; median of "
                    + "\(times.count), the slowest \(BenchTable.figure(times.last ?? 0)) s"))
    }

    fileprivate static func size(_ name: String, bytes: Int, wanted: Int, conditions: String) -> BenchResult {
        BenchResult(
            name: name, value: Double(bytes), unit: "B", better: .lower, wanted: Double(wanted), conditions: conditions)
    }
}
