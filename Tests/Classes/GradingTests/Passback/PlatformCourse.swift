import Classroom
import Foundation
import Grading
import LTI
import LabEngine
import LabFormat
import LabLibrary
import SQLDatabase
import Storage
import StoreTestSupport
import Synchronization
import SystemIO
import TestSupport
import Testing

/// A class that belongs to a simulated platform, whose clock it uses. Its labs have four checks of one point each.
final class PlatformCourse: Sendable {
    /// Shared, because generating one takes longer than a test.
    static let key = Result { try SigningKey.generate() }
    private static let step = """
        ## Step NUMBER

        ```step
        minutes: 1
        ```

        Insert a document.

        ```check points=1 "It is there"
        db.t.countDocuments() == NUMBER   // It is missing.
        ```

        """

    let platform: SimulatedPlatform
    let classes: ClassStore
    let platformID: Int64
    private let root: URL
    private let library: LabSearchPath
    private let sessions = Mutex<[String: (Session, SavedAttempt)]>([:])
    private let storedJobs = Mutex<PassbackJobs?>(nil)

    var id: ClassID { get throws { try #require(try classes.classes().first { $0.name == platform.origin }).id } }
    var report: PassbackReport { get throws { try classes.passbackReport(of: id) } }
    var log: [ScoreState] {
        get throws { try classes.scoreLog(of: id, before: nil, limit: 99).reversed().map(\.state) }
    }
    var jobs: PassbackJobs {
        storedJobs.withLock {
            $0 = $0 ?? server()
            return $0 ?? server()
        }
    }

    convenience init(_ product: SimulatedPlatform.Product = .canvas) throws {
        try self.init(on: SimulatedPlatform(product))
    }

    init(on platform: SimulatedPlatform, store: DataStore? = nil) throws {
        root = try temporaryFolder()
        (self.platform, classes) = (platform, ClassStore(try store ?? Self.newStore()))
        let head = "---\ntitle: Base\ndifficulty: beginner\nminutes: 4\nmodes: [lab]\nsandbox: { shards: 1 }\n---\n\n"
        let text: String = head + (1...4).map { Self.step.replacing("NUMBER", with: "\($0)") }.joined(separator: "\n")
        for name in ["base", "more"] { try root.write(text, to: "labs/t/\(name).md") }
        library = LabSearchPath(from: root)
        platformID = try platform.register(in: classes)
    }

    private static func newStore() throws -> DataStore {
        let (store, key): (DataStore, SigningKey) = (try TestStore.open(), try key.get())
        try store.write { db in
            try db.execute(
                sql: "INSERT INTO tool_key (id, private_key, created) VALUES (?, ?, 0)", arguments: [key.id, key.der])
        }
        return store
    }

    /// Another server on the same store. `afterGrading` runs between reading grades and queueing them.
    func server(
        transport: ServiceClient.Transport? = nil, hasLabs: Bool = true,
        afterGrading: @escaping @Sendable () throws -> Void = {}
    ) -> PassbackJobs {
        if !hasLabs { try? FileManager.default.removeItem(at: root.appending(path: "labs")) }
        let library = LabSearchPath(from: root)
        let (classes, platform, rules) = (classes, platform, CourseRules(store: classes.progress, library: library))
        let labs = PassbackJobs.Labs(
            grader: { _ in ClassGrader(classes, rules: rules) }, ids: { _ in ["t/base", "t/more"] })
        // A regrade reads the clock before it starts, before it grades, and before it queues.
        let calls = Mutex(0)
        let clock: @Sendable () throws -> Int64 = {
            if calls.withLock({
                $0 += 1
                return $0
            }) == 3 {
                try afterGrading()
            }
            return platform.now
        }
        return PassbackJobs(
            classes: classes, labs: labs, clock: clock, transport: transport ?? platform.send,
            log: { _, _ in })
    }

    /// - Parameter item: The number of the link's line item.
    @discardableResult
    func launch(_ subject: String, as role: String = "Learner", lab: String = "t/base", item: Int? = 0) throws -> Person
    {
        let launch: Launch = platform.launch(subject, as: role, item: item)
        let accepted: AcceptedLaunch = try classes.accept(
            launch, from: platformID, expires: platform.now, clock: platform.now)
        try classes.assign([lab: Assignment()], to: accepted.labClass)
        try classes.recordServices(
            of: launch, lab: lab, person: accepted.person.id, role: accepted.role, in: accepted.labClass.id,
            clock: platform.now)
        return accepted.person
    }

    /// Earns one more point, which is 25%.
    func solve(as person: Person, lab: String = "t/base") throws {
        try enter([.command("db.t.insertOne({})"), .check, .next], as: person, lab: lab)
    }

    func enter(_ inputs: [Input], as person: Person, lab: String = "t/base") throws {
        let key = "\(person.id) \(lab)"
        var (session, saved): (Session, SavedAttempt) = try sessions.withLock { $0[key] } ?? open(lab, as: person)
        for input in inputs {
            let before: Session = session
            _ = session.handle(input, clock: platform.now)
            guard let line = PendingLine(after: before, in: session, to: saved) else { continue }
            #expect(try classes.progress.append([line]) == [nil])
        }
        sessions.withLock { [session] in $0[key] = (session, saved) }
    }

    private func open(_ lab: String, as person: Person) throws -> (Session, SavedAttempt) {
        let texts: LogicTexts = try library.texts(of: lab)
        let session = try Session(
            PlayableLab.edition(texts).lab, identity: SessionIdentity(lab: lab, learner: person.learner))
        return (session, try classes.progress.begin(session.journal.header, texts: texts, clock: platform.now))
    }

    /// Lets time pass, and then does the work that is due.
    func run(after seconds: Int64 = 5) throws {
        platform.state.withLock { $0.now += seconds }
        for _ in 0..<10 {
            let due: [PassbackJobs.Work] = try jobs.dueWork()
            if due.isEmpty { return }
            for job in due { try jobs.run(job) }
        }
        Issue.record("The work does not end.")
    }
}
