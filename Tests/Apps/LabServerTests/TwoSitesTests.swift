import Classroom
import HTTPTypes
import LabEngine
import LabHosting
import SQLDatabase
import Storage
import StoreTestSupport
import Synchronization
import TestSupport
import Testing

@testable import LabServer
@testable import LabSites

@Suite("Any request can go to any server")
struct TwoSitesTests {
    private static let lab = SmallClass.lab

    @Test("Pages, playbacks and outputs are the same on both", arguments: [lab, lab + "?mode=demo"])
    func pages(path: String) async throws {
        let small = try await SmallClass()
        let (sites, headers) = ([small.site, small.site.second()], small.first.headers)
        let forms: [[String: String]] = [
            ["do": "line", "line": "db.items.insertOne({ _id: 1 })"], ["do": "line", "line": "wait('5s')"],
            ["do": "copy"],
            ["do": "line", "line": "wait('3s')"], ["do": "leave-copy"],
            ["do": path == Self.lab ? "check" : "demonstrate"],
            ["do": "again"],
        ]
        var version = try await sites[1].get(path, headers: headers).version
        for (index, form) in forms.enumerated() {
            var answers: [Site.Answer] = []
            for site in [sites[index % 2], sites[1 - index % 2]] {
                answers.append(try await site.post(path, form.merging(["n": version]) { $1 }, headers: headers))
            }
            #expect(answers.map(\.status) == [200, 200] && answers[0].version == answers[1].version, "\(form)")
            version = answers[0].version
            for part in ["", "/film", "/output", "/scene.svg", "/finish"] {
                let address = Self.lab + part + (path == Self.lab ? "?n=2" : "?mode=demo&n=2")
                let (own, other) = (
                    try await sites[0].get(address, headers: headers), try await sites[1].get(address, headers: headers)
                )
                let isSame: Bool = own.bytes == other.bytes
                #expect(isSame, "\(address) after \(form)")
            }
        }
    }

    @Test("The next request sees a new role, a new name and a sign-out")
    func accounts() async throws {
        let small = try await SmallClass()
        let (other, headers) = (small.site.second(), small.assistant.headers)
        #expect(try await other.get(small.path, headers: headers).status == 200)
        try small.classes.set(.learner, of: small.assistant.id, in: small.labClass.id, clock: 0)
        #expect(try await other.get(small.path, headers: headers).status == 403)
        _ = try await small.site.post("/account", ["do": "rename", "name": "Renamed"], headers: headers)
        #expect(try await other.get("/account", headers: headers).body.contains("Renamed"))
        _ = try await small.site.post("/sign-out", [:], headers: headers)
        #expect(try await !other.isSignedIn(headers))
    }

    @Test("The next request sees every change of a schedule, and a sign-in changes none")
    func schedules() async throws {
        let managed = try ManagedSite()
        let (classes, id, other) = (managed.classes, managed.classID, managed.site.second())
        let (ann, bob, cai) = (
            try managed.add("Ann").person, try managed.add("Bob").person, try managed.add("Cai").person
        )
        let foreign = try classes.addClass(named: "Other", clock: 0)
        func check(_ comment: Comment) async throws {
            let memberships = try classes.memberships(of: managed.administrator.person)
            let account = Account(person: managed.administrator.person, memberships: memberships)
            let cached: [Schedule] = try await other.site.authenticator.classes(of: account).map(\.schedule)
            #expect(try cached == memberships.map { try classes.schedule(of: $0.labClass) }, comment)
        }
        let changes: [(Comment, () async throws -> Void)] = [
            ("deadline", { try classes.setAssignments(["sample/shop": 5], of: id) }),
            ("lab", { try classes.assign(["sample/two": Assignment()], to: foreign) }),
            (
                "extensions",
                {
                    try classes.changeSchedule(of: id) {
                        $0.extensions = [ann.id: ["sample/shop": 9], bob.id: ["sample/shop": 9]]
                    }
                }
            ),
            ("no extension", { try classes.setExtension(nil, of: "sample/shop", for: ann.id, in: id) }),
            ("merge", { try classes.progress.merge(person: bob.id, into: cai.id) }),
            ("deletion", { try classes.progress.delete(person: cai.id) }),
            ("pack", { try await managed.upload(pack: ManagedSite.pack()) }),
            ("publishing", { try classes.publish(["mine/first"]) }),
            ("no pack", { try classes.removePack(classes.packs(in: id)[0].id, clock: 0) }),
        ]
        try await check("start")
        for (name, change) in changes {
            try await change()
            try await check(name)
        }
        let before = try classes.memberships(of: ann)
        _ = try await managed.site.join("Dan")
        #expect(try classes.memberships(of: ann) == before)
    }

    @Test("A download of grades is what the other server's preview showed")
    func gradePreview() async throws {
        let graded = try await GradedClass()
        try await graded.site.finish("shop", headers: graded.room.first.headers)
        let shown = try await graded.get("grades.csv").bytes
        let link = try #require(await graded.get("grades").link("Download CSV"))
        try await graded.site.finish("shop", headers: graded.room.second.headers)
        #expect(try await graded.site.second().get(link, headers: graded.instructor.headers).bytes == shown)
    }

    @Test("With a public URL the cookie does not depend on the Host header")
    func cookie() async throws {
        let site = try Site.shared()
        let other = site.second(publicURL: "https://labs.example.org/")
        let cookie = try await other.post("/name", ["name": "Bob"], headers: ["Host": "127.0.0.1:1"]).cookie
        #expect(try await other.isSignedIn(cookie.merging(["Host": "127.0.0.1:2"]) { $1 }))
    }

    @Test("Only trusted proxies can name the client")
    func proxies() {
        let trusted: [AddressRange] = ["10.0.0.0/23", "fd00::/8", "192.0.2.1"].compactMap(AddressRange.init)
        let cases: [(peer: String, headers: [String], client: String)] = [
            ("10.0.1.9", ["forged, 203.0.113.7"], "203.0.113.7"), ("10.0.2.9", ["203.0.113.7"], "10.0.2.9"),
            ("::ffff:10.0.0.1", ["forged", "203.0.113.7, 192.0.2.1"], "203.0.113.7"), ("fd12::1", ["a"], "a"),
            ("127.0.0.1", ["forged, 127.0.0.2"], "127.0.0.2"), ("192.0.2.1", [], "192.0.2.1"),
        ]
        for (peer, headers, client) in cases { #expect(trusted.client(peer: peer, forwardedFor: headers) == client) }
        #expect(["", "/", "proxy", "10.0.0.0/33", "10.0.0.0/", "::/129"].compactMap(AddressRange.init).isEmpty)
    }

    @Test("Queued work waits for the server that has its lease, and is taken over when that expires")
    func takeover() async throws {
        let managed = try ManagedSite()
        let (classes, store, id) = (managed.classes, managed.classes.progress, managed.classID)
        try await managed.site.finish("shop", headers: managed.add("Ann").headers)
        for name in ["pack checks", "replays \(id)"] {
            #expect(try store.acquireLease(name, holder: "dead", seconds: 3_600))
        }
        _ = try classes.addPack(ManagedSite.pack(), fileName: "mine.labs", to: id, taught: [id], clock: 0)
        try await managed.post(managed.path("verify"), [:])
        let other = managed.site.second()
        // Polls run in order, so this one runs after the site has polled for packs and replays.
        let hasPolled = Atomic(false)
        other.site.jobs.poll(for: "the test") {
            hasPolled.store(true, ordering: .relaxed)
            return []
        }
        try await eventually("the other server's poll") { hasPolled.load(ordering: .relaxed) }
        #expect(try store.read { try Int.fetchOne($0, sql: "SELECT COUNT(*) FROM lease WHERE holder = 'dead'") } == 2)
        #expect(try classes.packs(in: id).map(\.state) == [.pending] && classes.replayProgress(in: id).done == 0)
        try store.write { try $0.execute(sql: "UPDATE lease SET expires = 0") }
        try await eventually("the takeover") {
            try classes.nextPendingPack() == nil && !classes.replayProgress(in: id).isRunning
        }
        #expect(try classes.packs(in: id).map(\.state) == [.current] && classes.checks(in: id).count == 1)
        withExtendedLifetime(other) {}
    }

    @Test("A check that makes no progress ends when any server cancels it")
    func cancelling() async throws {
        let classes = ClassStore(try TestStore.open())
        let id = try classes.addClass(named: "Class", clock: 0).id
        func isLeased() throws -> Bool {
            try classes.progress.read { try Int.fetchOne($0, sql: "SELECT COUNT(*) FROM lease") } == 1
        }
        let queue = PackCheckQueue(classes: classes, checker: .script("read pack; read forever"))
        let pack = try classes.addPack(ManagedSite.pack(), fileName: "mine.labs", to: id, taught: [id], clock: 0)
        let jobs = JobRunner(store: classes.progress) { Issue.record("\($0): \($1)") }
        jobs.submit(queue.job)
        try await eventually("the check to start") { try classes.nextPendingPack()?.progress != nil }
        #expect(try isLeased())
        try classes.removePack(pack, clock: 0)
        try await eventually("the release of the lease") { try !isLeased() }
    }

    @Test("Servers that start at the same time make one class and one instructor, and all their links work")
    func starting() async throws {
        let site = try Site(learner: nil)
        let (store, address) = (
            site.host.store, ServerAddress(host: nil, names: [], publicURL: SiteURL("https://a.example"))
        )
        let tasks = (1...4).map { port in Task { address.greeting(port: port, store: store).joined(separator: "\n") } }
        var people: Set<PersonID?> = []
        for task in tasks {
            let token = try #require(await task.value.firstMatch(of: /\/me\/(\S+)/)).1
            people.insert(try store.person(withLink: String(token))?.id)
        }
        #expect(try people == [ClassStore(store).setUp(clock: 0).id] && ClassStore(store).classes().count == 1)
        #expect(try store.serverAddress() == "https://a.example/")
    }
}
