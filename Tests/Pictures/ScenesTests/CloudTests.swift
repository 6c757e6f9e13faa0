import BSON
import CloudPlatform
import LabSandbox
import LabViews
import Testing

@testable import Scenes

@Suite struct CloudTests {
    /// Each line lets a test connection pass one more stage.
    private static let setup = [
        #"ec2.createSecurityGroup({ name: "ssh", region: "eu-west-2", inbound: [{ port: 22, source: "203.0.113.10/32" }] })"#,
        #"ec2.runInstance({ name: "host", instanceType: "m4.xlarge", region: "eu-west-2", securityGroup: "ssh" }); wait("1m")"#,
        #"atlas.createProject({ name: "p" }); atlas.addAccessListEntry({ project: "p", ipAddress: ec2.instance("host").publicIpAddress })"#,
        #"atlas.createDatabaseUser({ project: "p", username: "u", password: "correct-horse", roles: [{ role: "readWriteAnyDatabase", db: "admin" }] })"#,
        #"atlas.createCluster({ project: "p", name: "c", clusterType: "REPLICASET", instanceSize: "M20", region: "EU_WEST_2" }); wait("11m")"#,
    ]

    private func playground(stops: Int = 5, seed: UInt64 = 1) throws -> Playground {
        var playground = Playground(SandboxConfiguration(shards: 0), seed: seed)
        for line in Self.setup.prefix(stops) { try playground.run(line) }
        return playground
    }

    private func startInserter(password: String) -> String {
        """
        files.write("a.properties", "uri=" + atlas.cluster("p", "c").mongoURIWithOptions + "\\nusername=u\\npassword=\(password)")
        files.copy("inserter.py", "host"); files.copy("a.properties", "host")
        ec2.exec("host", "python3 inserter.py --config a.properties")
        """
    }

    @Test(arguments: 0...5) func aTestConnectionStopsAtWhatIsMissing(stops: Int) throws {
        let playground = try playground(stops: stops)
        let scene = playground.scene(CloudScene.self)
        #expect(scene.passed == stops && scene.obstacle?.isRefusal != true)
        playground.expectUsable(scene)
        if stops == 0 || stops == 5 { try expectGolden(scene, "cloud-\(stops)-stops") }
    }

    @Test func aReplacedHostIsNotOnTheAccessList() throws {
        var playground = try playground()
        try playground.run(
            "ec2.terminateInstance(\"host\"); " + Self.setup[1] + "\n" + startInserter(password: "correct-horse"))
        let before = playground.scene(CloudScene.self)
        try playground.run(#"wait("1m")"#)
        let scene = playground.scene(CloudScene.self)
        let address = try playground.run(#"ec2.instance("host").publicIpAddress"#).string ?? ""
        #expect(
            scene.events(since: before) == [
                SceneEvent("inserter.py gives up: \(address) is not on the access list.", isFailure: true)
            ])
        try expectGolden(scene, "cloud-refused")
    }

    @Test(arguments: [("3", true), ("majority", false)])
    func aScriptThatWaitsForAStoppedMemberIsBlocked(w: String, isBlocked: Bool) throws {
        var playground = try playground()
        try playground.run(#"faults.kill(cluster.members("shard-01").find(m => m.stateStr == "SECONDARY").host)"#)
        let start = startInserter(password: "correct-horse")
        try playground.run(
            start.replacing("mongoURIWithOptions", with: "mongoURIWithOptions + '&w=\(w)'") + "; wait('3s')")
        let texts = RenderedScene(playground.scene(ReplicasScene.self)).texts.map(\.text)
        #expect(texts.contains("Writes block") == isBlocked)
    }

    @Test func aWrongPasswordStopsAtTheLogin() throws {
        var playground = try playground()
        try playground.run(startInserter(password: "wrong"))
        #expect(playground.scene(CloudScene.self).obstacle?.station == .login)
    }

    @Test(arguments: 1...3 as ClosedRange<UInt64>) func documentsMatchTheShell(seed: UInt64) throws {
        var playground = try playground(seed: seed)
        try playground.run(startInserter(password: "correct-horse") + "; wait(\"\(seed * 7)s\")")
        let inserted = try #require(playground.scene(CloudScene.self).snapshot.script?.inserted)
        let stored = try #require(playground.run(#"db.getSiblingDB("scale_test").inserts.countDocuments()"#).int64)
        // One insert may be waiting for its acknowledgement.
        #expect(inserted > 0 && (0...1).contains(stored - inserted))
    }

    @Test func aMissingRoleIsNotAWrongPassword() throws {
        var playground = try playground()
        try playground.run(#"atlas.deleteDatabaseUser("p", "u");"# + Self.setup[3].replacing("readWrite", with: "read"))
        try playground.run(startInserter(password: "correct-horse"))
        let scene = playground.scene(CloudScene.self)
        #expect(scene.obstacle?.reason == "the user is logged in, but may not write to scale_test")
        #expect(RenderedScene(scene).texts.contains { $0.text == "missing role" })
        let blocked = playground.scene(CloudScene.self, parts: ["host", "p", "c", "203.0.113.11"])
        #expect(RenderedScene(blocked).parts.contains { $0.label == "Database user, not tried" })
    }

    @Test func aStrangerPassesTheRulesForOtherAddresses() throws {
        var playground = try playground()
        let parts = ["host", "p", "c", "203.0.113.10"]
        #expect(playground.scene(CloudScene.self, parts: parts).intrusion == nil)
        let other = playground.scene(CloudScene.self, parts: ["host", "p", "c", "203.0.113.11"])
        #expect(other.obstacle?.station == .firewall)
        #expect(other.intrusion == "A stranger can reach host.")
        playground.expectUsable(other)
        try playground.run(#"atlas.addAccessListEntry({ project: "p", cidrBlock: "0.0.0.0/0" })"#)
        #expect(playground.scene(CloudScene.self, parts: parts).intrusion == "A stranger can try passwords on c.")
    }

    @Test(arguments: ["correct-horse", "replaced"]) func aLeakedPasswordIsDrawnWhileItWorks(leaked: String) throws {
        let scene = try playground().scene(
            CloudScene.self, parts: ["host", "p", "c", "203.0.113.10", "leaked/" + leaked])
        #expect(RenderedScene(scene).texts.contains { $0.text == "old password" } == (leaked == "correct-horse"))
    }

    @Test func aUserWhoWritesEverywhereIsNoSuccess() throws {
        let scene = try playground().scene(CloudScene.self, parts: ["host", "p", "c", "203.0.113.10"])
        #expect(scene.captionIsFailure)
        #expect(RenderedScene(scene).texts.contains { $0.text == "too open" })
        #expect(RenderedScene(scene).parts.contains { $0.label == "Database user, too open" })
    }

    @Test func anotherHostOnTheAccessListGetsIn() throws {
        var playground = try playground()
        try playground.run(Self.setup[1].replacing(#""host""#, with: #""trial""#))
        try playground.run(
            #"atlas.addAccessListEntry({ project: "p", ipAddress: ec2.instance("trial").publicIpAddress })"#)
        let scene = playground.scene(CloudScene.self, parts: ["host", "p", "c", "203.0.113.10"])
        #expect(scene.intrusion == "The access list also admits trial.")
        #expect(Set(RenderedScene(scene).texts.map(\.text)).isSuperset(of: ["too open", "trial gets in"]))
        playground.expectUsable(scene)
    }

    @Test func withoutReasonsOnlyTheScriptTriesTheLogin() throws {
        var playground = try playground()
        let parts = ["host", "p", "c", "203.0.113.10", "no-reasons"]
        let before = playground.scene(CloudScene.self, parts: parts)
        #expect(RenderedScene(before).parts.contains { $0.label == "Database user, not tried" })
        playground.expectUsable(before)
        try playground.run(startInserter(password: "correct-horse"))
        #expect(playground.scene(CloudScene.self, parts: parts).obstacle == nil)
    }

    @Test(arguments: [("trial", true), ("new", false)])
    func aLeakedKeyIsMarked(description: String, isMarked: Bool) throws {
        var playground = try playground(stops: 3)
        try playground.run(
            "atlas.createApiKey({ project: 'p', description: '\(description)', roles: ['GROUP_READ_ONLY'] })")
        let scene = playground.scene(AccountScene.self, parts: ["leaked/trial"])
        #expect(RenderedScene(scene).texts.contains { $0.text == "known to others" } == isMarked)
    }

    @Test func theMenusOfTheAccountRemoveAllItsCosts() throws {
        var playground = try playground()
        let scene = playground.scene(AccountScene.self)
        playground.expectUsable(scene)
        let billed = try #require(playground.run("cost.report().running").double)
        #expect(abs(scene.perHour - billed) < 0.001)
        for command in RenderedScene(scene).parts.flatMap(\.commands) { try playground.run(command.code) }
        #expect(playground.scene(AccountScene.self).headlines.first?.figure == "$0")
    }

    @Test func theAccountTellsAStrangerFromTheLearnerAndListsAllRoles() throws {
        var playground = try playground(stops: 3)
        try playground.run(#"atlas.addAccessListEntry({ project: "p", ipAddress: "198.51.100.7" })"#)
        try playground.run(#"atlas.createApiKey({ project: "p", roles: ["GROUP_READ_ONLY", "GROUP_OWNER"] })"#)
        let texts = RenderedScene(playground.scene(AccountScene.self, parts: ["203.0.113.10"])).texts.map(\.text)
        #expect(texts.contains("admits a stranger"))
        #expect(texts.contains("role: owner"))
    }

    @Test func harmToAnotherTeamsHostIsDrawn() throws {
        var playground = try playground()
        try playground.run(Self.setup[1].replacing(#""host""#, with: #""theirs", tags: { owner: "search" }"#))
        let path = playground.scene(CloudScene.self, parts: ["host", "p", "c", "203.0.113.10", "ssh"])
        #expect(RenderedScene(path).texts.contains { $0.text == "Your rule opens this host too" })
        playground.expectUsable(path)
        let before = playground.scene(AccountScene.self, parts: ["owner/shop"])
        try playground.run(#"ec2.terminateInstance("theirs")"#)
        let after = playground.scene(AccountScene.self, parts: ["owner/shop"])
        #expect(RenderedScene(after).texts.contains { $0.text == "it was not yours" })
        #expect(after.headlines == before.headlines)
    }

    @Test func aLoadTestShowsItsMovesAndJoinsButNoLaterData() throws {
        var playground = try playground(stops: 3)
        try playground.run(Self.setup[3].replacing("readWriteAnyDatabase", with: "atlasAdmin"))
        try playground.run(
            #"""
            atlas.createCluster({ project: "p", name: "c", instanceSize: "M40", numShards: 2 }); wait("1h")
            const key = atlas.createApiKey({ project: "p", roles: ["GROUP_OWNER"] })
            files.write("a", `project_name=p public_key=${key.publicKey} private_key=${key.privateKey} cluster_name=c
              region=EU_WEST_2 username=u password=correct-horse`.split(/\s+/).join("\n"))
            files.copy("shard_test.py", "host"); files.copy("a", "host")
            ec2.exec("host", "python3 shard_test.py --config a --rounds 2 --batches 150"); wait("50m")
            atlas.updateCluster("p", "c", { numShards: 4 }); wait("15m")
            charts.create({ title: "T", metric: "disk_used", last: "65m" })
            """#)
        let scene = playground.scene(LoadTestScene.self)
        let texts = RenderedScene(scene).texts.map(\.text)
        #expect(Set(texts).isSuperset(of: ["Chunks move", "30 min", "10 s"]))
        #expect(texts.count { $0.contains(" chunk") } == 3)
        playground.expectUsable(scene)
        var options = RenderOptions()
        options.previous = scene
        #expect(RenderedScene(scene, options: options).markup.source.contains("previous"))
        options.isInteractive = true
        let slider = SceneHandle.Slider(
            name: "at", label: "Order", unit: "min", range: 5...45, value: 20, text: "20", secondsPerUnit: 60)
        options.handles = [SceneHandle(.moment, slider)]
        #expect(RenderedScene(scene, options: options).texts.contains { $0.text == "Order: 20 min" })
        let earlier = SceneHandle.Slider(
            name: "other", label: "Other", unit: "min", range: 5...45, value: 5, text: "5", secondsPerUnit: 60)
        options.handles.append(SceneHandle(.moment, earlier))
        let names = RenderedScene(scene, options: options).texts.filter { $0.text.hasPrefix("shard-") }
        let fromTop = names.sorted { $0.box.y < $1.box.y }.map(\.text)
        #expect(fromTop.last == "shard-03", "The first new shard starts under the earlier handle.")
        let marks = SandboxCharts(playground.sandbox).addedShards
        let chart = RenderedScene(playground.scene(ChartScene.self, parts: ["T"]).marking(marks)).texts.map(\.text)
        #expect(Set(chart).isSuperset(of: ["30 min", "shard-03 added"]))
    }

    @Test func longListsAndNamesFit() throws {
        var playground = try playground()
        try playground.run(
            """
            for (let i = 100; i < 130; i++) {
              ec2.authorizeIngress("ssh", { port: 27017, source: "203.200.200." + i + "/32" })
              atlas.addAccessListEntry({ project: "p", cidrBlock: "200.200." + i + ".0/24" })
            }
            ec2.createTags("host", { Name: '<"&' + "W".repeat(100), owner: "W".repeat(100) })
            atlas.createApiKey({ project: "p", description: "d", roles: ["GROUP_READ_ONLY"] })
            """)
        playground.expectUsable(playground.scene(CloudScene.self))
        playground.expectUsable(playground.scene(AccountScene.self))
    }
}
