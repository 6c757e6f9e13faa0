import Foundation
import LabEngine
import LabLibrary
import Synchronization
import SystemIO

/// Learners with what they will type, each in a lab of the catalogue.
final class Classroom {
    struct Learner: Sendable {
        let name: String
        let lab: String
        let lines: [String]
    }

    let learners: [Learner]
    private var tokens: [String] = []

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
    func work(program: URL, data: URL, seconds: Double) throws -> (times: [Double], failures: Int) {
        let server = try ServeProcess(program: program, data: data)
        defer { server.stop() }
        let outcome = Mutex<(times: [Double], failures: Int)>(([], 0))
        let clients = try learners.map { learner in
            let client = try ServeClient(port: server.port)
            tokens.append(try client.join(learner.name))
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
                }
                group.leave()
            }
        }
        group.wait()
        let (times, failures) = outcome.withLock { $0 }
        guard !times.isEmpty else { throw BenchError("The benchmarked server answered no request.", kind: .bug) }
        return (times.sorted(), failures)
    }

    private static func work(
        _ learner: Learner, _ client: ServeClient, until end: ContinuousClock.Instant
    ) -> (times: [Double], failures: Int) {
        let path = "/labs/\(learner.lab)"
        var (times, failures): ([Double], Int) = ([], 0)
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
            Thread.sleep(forTimeInterval: 1)
        }
        return (times, failures)
    }

    /// Asks a new server for everyone's page. Returns the times, sorted.
    func returnTimes(program: URL, data: URL) throws -> [Double] {
        let server = try ServeProcess(program: program, data: data)
        defer { server.stop() }
        let client = try ServeClient(port: server.port)
        client.signIn(tokens[0])
        _ = try client.get("/")
        return try zip(learners, tokens).map { learner, token in
            client.signIn(token)
            return try client.get("/labs/\(learner.lab)").seconds
        }.sorted()
    }
}
