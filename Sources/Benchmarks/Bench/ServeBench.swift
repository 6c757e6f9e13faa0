import Foundation
import LabEngine
import LabLibrary
import Synchronization
import SystemIO

extension Benchmark {
    /// A class in its browsers: `shardlab serve` in a process of its own, and learners in all labs.
    static let serve = Benchmark(
        name: "serve",
        figures: {
            let folder = FileManager.default.temporaryDirectory.appending(path: "shardlab-bench-\(getpid())")
            defer { try? FileManager.default.removeItem(at: folder) }
            let (first, second) = (folder.appending(path: "ordinary"), folder.appending(path: "solving"))
            let ordinary = try Classroom(learners: 100, lines: Classroom.ordinary)
            let solving = try Classroom(learners: 100, lines: Classroom.solution)
            let times: [BenchResult] = [
                .p90(
                    "serve-p90", try ordinary.work(data: first, seconds: 15),
                    of: "inserts, queries, short waits and checks", wanted: 0.05),
                .replay("serve-return", try ordinary.comeBack(data: first), wanted: 0.05),
                .p90(
                    "serve-solving", try solving.work(data: second, seconds: 15),
                    of: "the labs' solutions, with their long waits", wanted: nil),
                .replay("serve-solved", try solving.comeBack(data: second), wanted: 0.05),
            ]
            let pages = ordinary.firstPages
            let open = try OpenAttempts.measure(count: 5_000)
            return times + [
                .size(
                    "serve-page", bytes: pages.max() ?? 0, wanted: 60_000,
                    conditions: "the largest first page of all labs, uncompressed"),
                .size(
                    "serve-memory", bytes: open.bytes, wanted: 4 << 30,
                    conditions: "memory of the server with 5,000 open attempts on \(open.labs) labs, each with an input"
                ),
            ]
        })
}

extension BenchResult {
    fileprivate static func p90(
        _ name: String, _ work: (times: [Double], failures: Int), of inputs: String, wanted: Double?
    ) -> BenchResult {
        let percentile = { (percent: Int) in work.times[work.times.count * percent / 100] }
        return .time(
            name, seconds: percentile(90), wanted: wanted,
            conditions: Conditions.with(
                "100 learners with a request a second each, \(work.times.count) in all: pages, and \(inputs); "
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

/// Learners with what they will type, each in a lab of the catalogue.
private final class Classroom {
    struct Learner: Sendable {
        let name: String
        let lab: String
        let lines: [String]
    }

    let learners: [Learner]
    /// Bytes.
    private(set) var firstPages: [Int] = []
    private var secrets: [String] = []

    /// `lines` gets the lab as each learner does, since values are drawn for everyone.
    init(learners count: Int, lines: (Session) throws -> [String]) throws {
        let labs = LabsFolder.bundled.ids()
        learners = try (0..<count).map { number in
            let lab = labs[number % labs.count]
            let name = "learner \(number)"
            let edition = try PlayableLab.edition(try LabsFolder.bundled.texts(ofLab: lab))
            let session = try Session(
                edition.lab, enhancements: edition.enhancements, identity: SessionIdentity(lab: lab, learner: name))
            return Learner(name: name, lab: lab, lines: try lines(session))
        }
    }

    static func solution(_ session: Session) throws -> [String] {
        var session = session
        try Benchmark.solve(&session)
        return session.journal.lines.map { $0.input.line() }
    }

    /// An open prediction is answered first, since it holds up every write.
    static func ordinary(_ session: Session) -> [String] {
        let isOnly = session.step.quizzes.count == 1
        let answer = session.predictionToMake.map { [Input.answer($0, "1").line(isOnlyQuestion: isOnly)] } ?? []
        return answer + [
            "db.notes.insertMany(Array.from({ length: 100 }, (_, n) => ({ n })))", "db.notes.find({ n: { $lt: 5 } })",
            "wait('1m')", "sh.status()", ":check", "db.notes.updateMany({}, { $inc: { n: 1 } })", ":undo", ":hint",
            "db.notes.countDocuments()", "wait('1m')",
        ]
    }

    /// Lets all learners work for a while. Returns the times of all requests, sorted, and how many failed.
    func work(data: URL, seconds: Double) throws -> (times: [Double], failures: Int) {
        let server = try ServeProcess(data: data)
        defer { server.end() }
        let outcome = Mutex<(times: [Double], failures: Int, pages: [Int])>(([], 0, []))
        let clients = try learners.map { learner in
            let client = try ServeClient(port: server.port)
            secrets.append(try client.join(learner.name))
            return client
        }
        let end = ContinuousClock.now + .seconds(seconds)
        let (group, count) = (DispatchGroup(), Double(learners.count))
        for (number, (learner, client)) in zip(learners, clients).enumerated() {
            group.enter()
            nonisolated(unsafe) let client = client
            Thread.detachNewThread {
                // Not all at the same time.
                Thread.sleep(forTimeInterval: Double(number) / count)
                let found = Self.work(learner, client, until: end)
                outcome.withLock { outcome in
                    outcome.times += found.times
                    outcome.failures += found.failures
                    outcome.pages += found.page.map { [$0] } ?? []
                }
                group.leave()
            }
        }
        group.wait()
        let (times, failures, pages) = outcome.withLock { $0 }
        firstPages = pages
        guard !times.isEmpty else { throw BenchError("The server of the bench answers nobody.", kind: .bug) }
        return (times.sorted(), failures)
    }

    private static func work(
        _ learner: Learner, _ client: ServeClient, until end: ContinuousClock.Instant
    ) -> (times: [Double], failures: Int, page: Int?) {
        let path = "/labs/\(learner.lab)"
        var (times, failures, page): ([Double], Int, Int?) = ([], 0, nil)
        var version = "0"
        var lines = learner.lines[...]
        var number = 0
        while ContinuousClock.now < end {
            let answer: ServeClient.Answer?
            switch number % 10 {
            case 0: answer = try? client.get(path)
            case 5: answer = try? client.get("/")
            case 7: answer = try? client.get("\(path)/complete?line=sh.")
            default:
                answer = try? client.post(
                    path, [("do", "line"), ("n", version), ("line", lines.popFirst() ?? "sh.status()")])
            }
            guard let answer, answer.status == 200 else {
                failures += 1
                break
            }
            times.append(answer.seconds)
            number += 1
            version = answer.version ?? version
            page = page ?? answer.body.count
            Thread.sleep(forTimeInterval: 1)
        }
        return (times, failures, page)
    }

    /// Asks a new server for everyone's page. Returns the times, sorted.
    func comeBack(data: URL) throws -> [Double] {
        let server = try ServeProcess(data: data)
        defer { server.end() }
        let client = try ServeClient(port: server.port)
        client.comeBack(secrets[0])
        _ = try client.get("/")
        return try zip(learners, secrets).map { learner, secret in
            client.comeBack(secret)
            return try client.get("/labs/\(learner.lab)").seconds
        }.sorted()
    }
}

/// What many open attempts hold.
private enum OpenAttempts {
    static func measure(count: Int) throws -> (bytes: Int, labs: Int) {
        // Their work need not reach a disk.
        let memory = URL(filePath: "/dev/shm")
        let isThere = FileManager.default.isWritableFile(atPath: memory.path)
        let folder = (isThere ? memory : FileManager.default.temporaryDirectory)
            .appending(path: "shardlab-bench-\(getpid())-open")
        defer { try? FileManager.default.removeItem(at: folder) }
        let server = try ServeProcess(data: folder)
        defer { server.end() }
        let labs = LabsFolder.bundled.ids()
        let port = server.port
        let failed = Atomic(0)
        DispatchQueue.concurrentPerform(iterations: 10) { number in
            guard let client = try? ServeClient(port: port), (try? client.join("learner \(number)")) != nil
            else {
                failed.add(1, ordering: .relaxed)
                return
            }
            for attempt in 0..<count / 10 {
                let path = "/labs/\(labs[attempt % labs.count])?seed=\(attempt)"
                let answer = try? client.post(path, [("do", "line"), ("n", "0"), ("line", "1 + 1")])
                if answer?.status != 200 { failed.add(1, ordering: .relaxed) }
            }
        }
        guard failed.load(ordering: .relaxed) == 0 else {
            throw BenchError("The server of the bench cannot open all attempts.", kind: .bug)
        }
        return (server.residentBytes, labs.count)
    }
}
