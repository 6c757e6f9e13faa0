import Classroom
import Foundation
import LabEngine
import LabFormat
import LabLibrary
import TestSupport
import Testing

@testable import LabHosting
@testable import LabServer

@Suite("Only symptoms reveal a lab's case")
struct CaseSecretsTests {
    /// No request meets the faults and options of either case, so the two have no symptoms at all.
    private static func lab(_ first: String = "secret-one", _ second: String = "secret-two") -> String {
        """
        ---
        title: An incident
        difficulty: beginner
        minutes: 3
        modes: [lab, demo, challenge]
        scenario: fixed
        sandbox: { shards: 2 }
        cases:
          - { id: \(first), title: The secret disk, observe: 'true', scene: replicas }
          - { id: \(second), title: The secret clock, observe: 'false' }
        ---
        ```shell setup
        traffic.service("web", { servers: 2, time: "20ms" })
        traffic.start("users", { to: "web", rate: 0 })
        alerts.add({ name: "disks", metric: "disk_total", over: 1, for: "30s" })
        wait("20s")
        ```
        ```shell setup case=\(first)
        const cause = "secret disk"
        faults.slowDisk("shard-02-c", 1.0001)
        traffic.slow("web-1", 50)
        load.start({ namespace: "test.items", batch: 1, batches: 1, thinkTime: "1s" })
        ```
        ```shell setup case=\(second)
        const cause = "secret clock"
        faults.clockSkew("shard-02-c", "1ms", "35s")
        traffic.configure("web", { time: "90ms" })
        load.start({ namespace: "test.items", batch: 1, batches: 1, thinkTime: "9s" })
        ```
        ```shell setup
        wait("30s")
        ```
        ## Find
        ```step
        minutes: 1
        ```
        ```chart
        title: Queue
        series: queue
        tab: Shards
        ```
        ```timeline
        tab: Log
        ```
        ```shell
        traffic.servers("web")
        ```
        ```quiz points=1
        ask: Why?
        options:
          - { text: Disk, rightIn: [\(first)], why: The disks are fine. }
          - { text: Clock, rightIn: [\(second)], why: The clocks are fine. }
          - { text: Network, why: The network is fine. }
        ```
        ```quiz case=\(first)
        ask: Which secret disk?
        text: shard-02-c
        ```
        ```quiz case=\(second)
        ask: Which secret clock?
        options: [{ text: This, right: true }, { text: That, why: It is right. }]
        ```
        ```hint case=\(first)
        Use the secret disk hint.
        ```
        ```hint case=\(second)
        Use the secret clock hint.
        ```
        ## Fix
        ```step
        minutes: 1
        ```
        ```check points=2 "Fixed"
        cluster.shards().length == 3 || cause == ""
          //> if (causeKnown && cluster.shards().length == 4) Repair the {{= cause}}.
          //> else Not yet.
        ```
        ```check points=1 "Still fixed"
        cluster.shards().length == 3 || faults.list().length > 5   // Not yet.
        ```
        ```shell solution case=\(first)
        sh.addShard("extra"); traffic.drain("web-1"); traffic.add("web")
        ```
        ```shell solution case=\(second)
        sh.addShard("extra"); sh.stopBalancer(); rs.status()
        ```
        ## Watch
        ```step
        minutes: 1
        points: 0
        playback: incident
        ```
        [Press Play](watch:) now. It was a long night.
        """
    }

    private static let path = "/labs/sample/shop"
    private static let parts: [String] = [
        "", "?scene=replicas", "?scene=balancers", "?scene=shards", "?show=goal", "?step=3", "?tab=Log", "/scene.svg",
        "/film", "/film?scene=balancers", "/\(FinishRoutes.part)", "/complete?line=ca",
    ]
    private static let lines: [String] =
        TypedLine.viewWords.map { ":" + $0 } + [
            ":scene replicas", ":scene balancers", ":dashboard Log", ":text 3", ":run 1", "cause", "faults.list()",
            "cluster.events()", "events.list()", "load.status()", "start(() => traffic.servers('web'))",
            "traffic.services()", "traffic.clients()", "fork(() => faults.clear())", "traffic.slow('web-1', 1)",
            ":undo",
            "traffic.restart('web-1')", ":undo", "wait('10s')", "faults.clear()", ":undo", ":answer 2 9", ":check",
        ]

    /// Every page, and the page after each of the lines.
    private func fetches(from site: Site) async throws -> [(request: String, body: String)] {
        var fetched: [(request: String, body: String)] = []
        var version: String = try await site.get(Self.path).version
        for line in Self.lines {
            let answer = try await site.post(Self.path, ["do": "line", "line": line, "n": version])
            version = answer.version
            fetched.append((line, answer.body))
        }
        for part in Self.parts { fetched.append((part, try await site.get(Self.path + part).body)) }
        // Each site gives its learner a random id.
        return fetched.map { (request: $0.request, body: $0.body.replacing(/person:\d+/, with: "person")) }
    }

    /// Swapping the ids makes the same seed draw the other case.
    @Test("Cases without symptoms look the same until the incident plays")
    func pair() async throws {
        let sites: [Site] = try [Self.lab(), Self.lab("secret-two", "secret-one")].map { try Site(text: $0) }
        defer { for site in sites { site.remove() } }
        func type(_ line: String, on site: Site) async throws {
            _ = try await site.post(Self.path, ["do": "line", "line": line, "n": site.get(Self.path).version])
        }
        for step in 1...2 {
            for (one, other) in zip(try await fetches(from: sites[0]), try await fetches(from: sites[1])) {
                let differences = zip(one.body.split(separator: "\n"), other.body.split(separator: "\n")).filter(!=)
                #expect(!one.body.contains("secret"), "\(one.request) in step \(step)")
                #expect(differences.first == nil, "\(one.request) in step \(step)")
                #expect(one.body.utf8.count == other.body.utf8.count, "\(one.request) in step \(step)")
            }
            for site in sites {
                for line in step == 1 ? [":give-up yes"] : ["sh.addShard('extra')", ":check", ":next"] {
                    try await type(line, on: site)
                }
            }
        }
        var played: Set<[String]> = []
        for site in sites {
            let film = try await site.get(Self.path + "/film")
            #expect(film.body.contains("The alert fires at 0:"))
            played.insert(
                [film.text(after: "The incident begins: ", until: "."), film.text(after: "data-scene=\"", until: "\"")]
                    .map { $0 == "replicas" || $0?.hasPrefix("The") == true ? $0 ?? "" : "" })
        }
        #expect(played == [["The secret disk", "replicas"], ["The secret clock", ""]])
    }

    @Test("Only an exam withholds the incident, and then no card asks to play it")
    func inClass() async throws {
        let lab = try AssignedLab(Self.lab())
        try lab.assign(.exam)
        try await lab.send(["do": "start"])
        #expect(try await lab.get("/film").status == 404)
        try await lab.type(":next", "sh.addShard('extra')", ":check", ":next")
        #expect(try await lab.get("?run=0&frame=40").body.contains("once the solutions are released"))
        #expect(try await lab.get("/film").status == 404)
        #expect(try await !lab.get().body.contains("Press Play"))
        #expect(try await lab.get().body.contains("It was a long night."))
        try lab.assign(.homework)
        #expect(try await lab.get().body.contains("Press Play"))
        #expect(try await lab.get("/film").body.contains("The incident begins"))
    }

    @Test("Giving up reveals neither the waiting question nor the cause until the solutions are released")
    func givingUp() async throws {
        let lab = try AssignedLab(Self.lab())
        try lab.assign(.homework)
        try await lab.type(":give-up yes", ":text 1", "sh.addShard('a'); sh.addShard('b')", ":check")
        let earlier = try await lab.get("?step=1").body
        #expect(earlier.contains("Answer question 1 first."))
        #expect(!earlier.contains("secret"))
        #expect(try await !lab.get().body.contains("secret"))
        try lab.assign(.practice)
        try await lab.type(":check")
        #expect(try await lab.get().body.contains("Repair the secret"))
    }

    private static let bundled: [Lab] = PageSecretsTests.labs.compactMap { id in
        let text = try? String(contentsOf: Checkout.root.appending(path: "labs/\(id).md"), encoding: .utf8)
        return text.flatMap { $0.contains("\ncases:") ? parseLab(text: $0, path: "labs/\(id).md").lab : nil }
    }

    @Test("The slow query log names no case and no fault while solutions are withheld, as in an exam")
    func slowQueryLog() throws {
        let path = "labs/on-call/slow-queries.md"
        let text = try String(contentsOf: Checkout.root.appending(path: path), encoding: .utf8)
        let lab = try #require(parseLab(text: text, path: path).lab)
        let secrets = lab.cases.flatMap { [$0.id, $0.title] } + ["fault", "hidden", "hideIndex", "collMod"]
        let search = """
            const logs = [db, ...cluster.shards().map(shard => connect(shard.name + "/admin"))]
              .map(server => server.adminCommand({ getLog: "global" }).log.join())
            print(\(["Slow query"] + secrets).filter(word => logs.some(log => log.includes(word))).join())
            """
        for labCase in sampled(lab.cases.filter { $0.id == "hidden-index" }, full: lab.cases) {
            let identity = SessionIdentity(lab: lab.id, learner: "ada", practiceSeed: lab.seed(drawing: labCase.id))
            var session = try Session(lab, identity: identity)
            session.allowsSolutions = false
            let effects = session.handle(.command(search))
            #expect(effects == [.output("Slow query")], "\(labCase.id)")
        }
    }

    @Test("A bundled lab's first page has nothing that belongs to a case")
    func bundledLabs() throws {
        for lab in Self.bundled where lab.hidesCases {
            for labCase in sampled(Array(lab.cases.prefix(1)), full: lab.cases) {
                let identity = SessionIdentity(lab: lab.id, learner: "ada", practiceSeed: lab.seed(drawing: labCase.id))
                var live = LiveAttempt(try Session(lab, identity: identity))
                for line in ["load.status()", "faults.list()", "cluster.events()", "traffic.services()", "wait('10s')"]
                {
                    live = try live.continued(with: TypedInput(.command(line)))
                }
                let whole = LabPage(live: live, address: LabAddress(lab: lab.id), visitor: try .owner("ada")).markup()
                // The given code and the options of the forms are the same in every case.
                let page = whole.replacing(/(?s)<details class="given">.*?<\/details>/, with: "")
                let plan: LabPlan = live.session.plan
                var common: [String] = plan.steps[0].quizzes.map { "\($0.response)" }
                for case .form(let form) in plan.steps[0].nodes { common += form.block.code }
                let secrets: [String] =
                    [labCase.id, labCase.title, "slowDisk", "slowness", "thinkTimeMs"]
                    + plan.steps.flatMap(\.hints) + plan.steps.flatMap(\.solutions).flatMap(\.commands)
                for secret in secrets where secret.count > 7 && !common.contains(where: { $0.contains(secret) }) {
                    let isInEveryCase = secret.hasPrefix("wait") || secret == "load.pause()"
                    #expect(!page.contains(secret) || isInEveryCase, "\(lab.id) gives away \(secret)")
                }
            }
        }
    }
}
