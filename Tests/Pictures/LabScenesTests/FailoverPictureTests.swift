import LabEngine
import Scenes
import Testing

@testable import LabScenes

@Suite struct FailoverPictureTests {
    private static let check: String = "```check points=1 \"Ordered\"\ndb.orders.countDocuments() == 1\n```\n\n"
    private static let hosts: String = """
        for (const host of "abc") servers.start(host, "mongod --replSet shop --bind_ip_all")
        connect("a").adminCommand({ replSetInitiate: { _id: "shop", members: ["a", "b", "c"].map((host, _id) => ({ _id, host, priority: _id ? 1 : 2 })) } })
        wait("1m")
        """

    @Test(arguments: [
        ("shard-01", "conf.members.slice(1).forEach(m => { m.priority = 0 })", "shard-01-a", "No primary"),
        ("shard-01", "Object.assign(conf.members[2], { votes: 0, priority: 0 })", "shard-01-a", "No primary"),
        ("a", "conf.members.slice(1).forEach(m => { m.priority = 0 })", "a", "No primary"),
    ])
    func checkFailsTheDecidingHostOnACopy(address: String, change: String, host: String, card: String) throws {
        let isOnHosts = address == "a"
        var session = try session(
            sandbox: isOnHosts ? "{ hosts: [a, b, c] }" : "{ shards: 2 }", step: "rejects: [no-failover]",
            (isOnHosts ? shell(Self.hosts, "setup") : "") + Self.check)
        _ = session.handle(.command("db = connect('\(address)'); conf = rs.conf(); \(change); rs.reconfig(conf)"))
        #expect(session.shownRun(in: session.currentVerdicts) == nil)
        _ = session.handle(.check)
        let verdicts = session.currentVerdicts
        let run = try #require(session.shownRun(in: verdicts))
        #expect(verdicts[run.check - 1].id == "no-failover")
        let picture = try #require(CheckPicture(run, in: session, verdicts: verdicts))
        #expect(picture.place.hasSuffix("a 30 s outage of \(host)"))
        #expect(picture.stage.rendered().texts.contains { $0.text == card })
        #expect(picture.stage.scene.showsFailure || isOnHosts)
        #expect(picture.playback.frames.first?.scene.caption.contains("is the primary") ?? false)
        _ = session.handle(.undo(1))
        #expect(session.shownRun(in: session.currentVerdicts) == nil)
    }
}
