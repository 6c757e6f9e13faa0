import LabEngine
import Scenes
import Testing

@testable import LabScenes

@Suite struct FailoverPictureTests {
    /// Runs a command that breaks `no-failover`, and returns what Check shows.
    private func picture(sandbox: String, after command: String) throws -> CheckPicture {
        let check = "```check points=1 \"Ordered\"\ndb.orders.countDocuments() == 1\n```\n\n"
        var session = try session(sandbox: sandbox, step: "rejects: [no-failover]", check)
        _ = session.handle(.command(command))
        #expect(session.shownRun(in: session.currentVerdicts) == nil)
        _ = session.handle(.check)
        let verdicts = session.currentVerdicts
        let run = try #require(session.shownRun(in: verdicts))
        #expect(verdicts[run.check - 1].id == "no-failover")
        let picture = try #require(CheckPicture(run, in: session, verdicts: verdicts))
        _ = session.handle(.undo(1))
        #expect(session.shownRun(in: session.currentVerdicts) == nil)
        return picture
    }

    @Test(arguments: [
        "conf.members.slice(1).forEach(m => { m.priority = 0 })",
        "Object.assign(conf.members[2], { votes: 0, priority: 0 })",
    ])
    func writesToAShardFailWithoutTheDecidingHost(change: String) throws {
        let command = "db = connect('shard-02'); conf = rs.conf(); \(change); rs.reconfig(conf)"
        let picture = try picture(sandbox: "{ shards: 2 }", after: command)
        #expect(picture.place.hasSuffix("a 30 s outage of shard-02-a"))
        #expect(picture.stage.scene.caption == "shard-02 has no primary; shard-02-a is down.")
        #expect(picture.stage.scene.showsFailure)
        #expect(picture.playback.samples.contains { $0.level.value > 0 })
    }

    @Test(arguments: [("priority: _id ? 0 : 1", "No primary"), ("arbiterOnly: _id == 2", "Writes block")])
    func aSetWithoutARouterShowsWhyItCouldNotWrite(setting: String, card: String) throws {
        let command = """
            for (const host of "abc") servers.start(host, "mongod --replSet shop --bind_ip_all")
            const members = ["a", "b", "c"].map((host, _id) => ({ _id, host, \(setting) }))
            connect("a").adminCommand({ replSetInitiate: { _id: "shop", members } })
            wait("1m")
            """
        let picture = try picture(sandbox: "{ hosts: [a, b, c] }", after: command)
        #expect(picture.place.hasSuffix("a 30 s outage of a"))
        #expect(picture.stage.rendered().texts.contains { $0.text == card })
    }
}
