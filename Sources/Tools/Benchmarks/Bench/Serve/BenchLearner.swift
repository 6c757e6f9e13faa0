import Classroom
import LabEngine
import LabFormat

/// A learner who has joined a server, with a lab of the catalogue and the lines to type into it.
struct BenchLearner: Sendable {
    let name: String
    let lab: String
    let lines: [String]
    /// The value of the cookie.
    let token: String

    var path: String { "/labs/\(lab)" }

    /// Joins `count` learners. `lines` gets each learner's own session, since drawn values differ between learners.
    static func join(_ count: Int, at server: ServeProcess, lines: @Sendable (Session) throws -> [String]) throws
        -> [Self]
    {
        let editions = try server.labs.prefix(count).map(server.edition)
        let labClass = server.labClass
        let scripts = try Array(0..<count).concurrentMap { number in
            let (edition, name) = (editions[number % editions.count], "learner \(number)")
            let lab = edition.lab.id
            let identity = SessionIdentity(lab: lab, learner: name, salt: labClass?.salt(learner: name, lab: lab))
            return (name, lab, try lines(Session(edition.lab, enhancements: edition.enhancements, identity: identity)))
        }
        let client = try ServeClient(port: server.port)
        return try scripts.map { name, lab, lines in
            client.signOut()
            return BenchLearner(name: name, lab: lab, lines: lines, token: try client.join(name))
        }
    }

    static func solution(_ session: Session) throws -> [String] { try solution(session, inputs: .max) }

    static func solution(_ session: Session, inputs: Int) throws -> [String] {
        var session = session
        try Benchmark.solve(&session, inputs: inputs)
        return session.journal.lines.map { $0.input.line() }
    }

    /// Typical inputs. An open prediction is answered first, since it blocks every write.
    static func ordinary(_ session: Session) -> [String] {
        let isOnly = session.step.quizzes.count == 1
        let answer = session.predictionToMake.map { [Input.answer($0, "1").line(isOnlyQuestion: isOnly)] } ?? []
        return answer + [
            "db.notes.insertMany(Array.from({ length: 100 }, (_, n) => ({ n })))", "db.notes.find({ n: { $lt: 5 } })",
            "wait('1m')", "sh.status()", ":check", "db.notes.updateMany({}, { $inc: { n: 1 } })", ":undo", ":hint",
            "db.notes.countDocuments()", "wait('1m')",
        ]
    }

    /// A browser in which the learner has opened the lab.
    func client(of server: ServeProcess) throws -> ServeClient {
        let client = try ServeClient(port: server.port)
        client.acceptsGzip = true
        client.signIn(token)
        _ = try client.page(path)
        return client
    }
}
