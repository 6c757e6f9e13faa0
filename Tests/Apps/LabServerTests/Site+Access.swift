import Classroom
import LabHosting
import Storage
import Testing

@testable import LabServer

extension Site {
    /// The courses of `withCourses` on a server with one open class.
    static func shared() throws -> Site {
        try withCourses(learner: nil, access: .personalLinks(hostNames: []))
    }

    var classStore: ClassStore { ClassStore(host.store) }

    /// Changes the settings of the class that the server has started with.
    @discardableResult
    func changeFirstClass(_ change: (inout LabClass) -> Void = { _ in }) throws -> LabClass {
        var labClass = try #require(classStore.classes().first)
        change(&labClass)
        try classStore.changeClass(labClass.id) { $0 = labClass }
        return labClass
    }

    /// The headers of a browser whose session started `age` seconds ago.
    func session(of person: Person, age: Int64 = 0) throws -> [String: String] {
        ["Cookie": "shardlab-8137=\(try host.store.startSession(for: person.id, clock: WallTime.now() - age))"]
    }

    func newMember(_ name: String, _ role: Role = .learner, of labClass: LabClass) throws -> Person {
        try #require(try classStore.addMember(named: name, role: role, to: labClass.id, clock: 0))
    }

    func isSignedIn(_ headers: [String: String]) async throws -> Bool {
        try await get("/account", headers: headers).status == 200
    }
}
