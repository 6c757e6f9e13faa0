import LabFormat
import Testing

@testable import LabEngine

@Test("In an open scenario, a learner can reconfigure their own services, but not the lab's")
func fixedServices() throws {
    let text = Shop.text.replacing(
        "db.items.insertOne({ _id: 0,", with: "traffic.service('web', { time: '20ms' })\ndb.items.insertOne({ _id: 0,"
    ).replacing("documents: open", with: "scenario: open")
    var session = try Session(Sample.lab(text), identity: SessionIdentity(lab: "sample/sample", learner: "learner-1"))
    let commands = [
        "service('own', { time: '20ms' })", "configure('own', { time: '1ms' })", "configure('web', { time: '1ms' })",
    ]
    let failures = session.playEach(commands.map { .command("traffic." + $0) })
    #expect(failures.map(\.command) == [2])
    #expect(failures.first?.text.contains("set by the lab") == true)
}
