import Classroom
import Grading
import LTI
import LabHosting
import SQLDatabase
import SimKernel
import Storage
import StoreTestSupport
import Synchronization
import Testing

@testable import LabServer

/// The platform of a class in a random term, on which an instructor edits grades. It must show each edit until that is
/// withdrawn, and otherwise the last grade that `GradeModel` had to send.
final class ModelledPlatform {
    private let platform: SimulatedPlatform
    private let platformID: Int64
    private let classes: ClassStore
    private let classID: ClassID
    private let lab: String
    private var jobs: PassbackJobs
    private var generator: Generator
    /// Percentages by subject. An edit of nil is an excuse in Canvas, and an empty override in Moodle.
    private var sent: [String: Double] = [:]
    private var edits: [String: Double?] = [:]
    private(set) var editCount = 0

    init(_ product: SimulatedPlatform.Product, for classID: ClassID, lab: String, on site: Site, seed: UInt64) throws {
        let platform = SimulatedPlatform(product, origin: "https://\(product).example")
        platform.state.withLock { $0.now = WallTime.now() }
        (self.platform, classes, self.classID, self.lab) = (platform, site.classStore, classID, lab)
        generator = Generator(seed: seed)
        platformID = try platform.register(in: site.classStore)
        jobs = Self.jobs(of: site, for: platform)
        let values: StatementArguments = [
            "class": classID, "platform": platformID, "url": platform.lineItem(0), "lab": lab,
            "scopes": ServiceScope.allCases.map(\.rawValue).joined(separator: " "),
        ]
        try classes.progress.write {
            try $0.execute(
                sql: """
                    INSERT INTO platform_context (class, platform, deployment, context) VALUES (:class, :platform, '1', '1');
                    INSERT INTO platform_service (class, used, scopes) VALUES (:class, 0, :scopes);
                    INSERT INTO line_item (class, url, lab) VALUES (:class, :url, :lab)
                    """, arguments: values)
        }
        _ = try enrolMembers()
    }

    /// Gets its grades from a restarted site.
    func follow(_ site: Site) { jobs = Self.jobs(of: site, for: platform) }

    private static func jobs(of site: Site, for platform: SimulatedPlatform) -> PassbackJobs {
        PassbackJobs(
            classes: site.classStore, labs: .init(grader: site.labs.grader(of:), ids: { _ in [] }),
            clock: { platform.now }, transport: platform.send, log: { _, _ in })
    }

    /// Sends what the term's last event has changed, plays an event on the platform, and checks its gradebook.
    func playEvent(percentages: [PersonID: Double], after event: String) throws {
        let members = try enrolMembers()
        try deliver()
        for (person, subject) in members {
            // Points that follow a withdrawn score replace an excuse in Canvas.
            let isExcused: Bool = platform.product == .canvas && edits[subject] == .some(nil)
            if isExcused, sent[subject] == 0, platform.percent(of: subject) ?? 0 > 0 { edits[subject] = nil }
            sent[subject] = percentages[person] ?? sent[subject]
        }
        let (person, subject) = pick(members)
        let kind = pick(["edit", "withdraw", "send again", "nothing"])
        switch kind {
        case "edit" where platform.percent(of: subject) != nil:
            // No work earns these grades.
            let percent: Double? = pick([nil, 1.3, 99.3])
            platform.enter(percent, for: subject)
            edits[subject] = .some(percent)
            editCount += 1
        case "withdraw" where percentages[person] != nil && edits[subject] != nil:
            platform.state.withLock { $0.overrides[subject] = nil }
            edits[subject] = nil
            try sendAgain()
            for score in try classes.scores(of: lab, for: person, in: classID) where platform.product == .canvas {
                try classes.replaceKeptGrades(in: classID, only: (score.lineItem, person), now: platform.now)
            }
            try deliver()
        case "send again": try sendAgain()
        default: break
        }
        for (_, subject) in members {
            let shown = platform.percent(of: subject)
            let comment: Comment = "\(subject) in \(platform.product), after \(event) and \(kind)"
            if let edit = edits[subject] {
                try #require(shown == edit, comment)
            } else {
                let difference = abs((shown ?? 0) - sent[subject, default: 0])
                try #require(difference < 0.01, comment)
            }
        }
    }

    /// Sends what has changed, and returns the points that the platform has confirmed.
    func deliveredPoints(of person: PersonID) throws -> [Double] {
        try deliver()
        return try classes.scores(of: lab, for: person, in: classID).filter { $0.state == .sent }.map(\.points)
    }

    private func pick<Value>(_ values: [Value]) -> Value { values[Int(generator.next() % UInt64(values.count))] }

    /// Gives new members a subject, and returns all. After a merge, a person may have the other's subject.
    private func enrolMembers() throws -> [(PersonID, String)] {
        try classes.progress.write { db in
            try db.execute(
                sql: """
                    INSERT INTO platform_member (class, person, subject)
                    SELECT class, person, CAST(person AS TEXT) FROM member WHERE class = ? ON CONFLICT DO NOTHING
                    """, arguments: [classID])
            if db.changesCount > 0 { try DataStore.recordGradeChange(in: classID, db) }
            // Person ids are random, so sorting by them would make the same seed pick different people.
            let query = """
                SELECT person, subject FROM platform_member JOIN learner USING (person)
                WHERE class = ? ORDER BY learner.id
                """
            return try Row.fetchAll(db, sql: query, arguments: [classID]).map {
                (try $0.decode(PersonID.self, atIndex: 0), try $0.decode(String.self, atIndex: 1))
            }
        }
    }

    private func sendAgain() throws {
        try classes.sendAgain(in: classID, now: platform.now)
        try deliver()
    }

    /// The second round retries a score that needs a later timestamp.
    private func deliver() throws {
        for _ in 1...2 {
            let latest = try classes.progress.read {
                try Int64.fetchOne($0, sql: "SELECT MAX(regraded) FROM platform_service")
            }
            // The other platform's jobs regrade this class too, so this clock must not fall behind theirs.
            platform.state.withLock { $0.now = max($0.now, latest ?? 0) + 10 }
            try jobs.run(.regrade)
            try jobs.run(.sendScores(platform: platformID))
        }
    }
}
