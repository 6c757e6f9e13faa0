import Classroom
import Foundation
import LabFormat
import LabLibrary
import SQLDatabase
import Storage
import StoreTestSupport
import TestSupport
import Testing

@Suite("The packs of a class in the store")
struct PackStoreTests {
    private let filled: FilledStore
    private let labClass: LabClass
    private var classes: ClassStore { filled.classes }

    init() throws {
        filled = try FilledStore()
        labClass = try filled.classes.addClass(named: "Databases", clock: 1)
    }

    private func add(_ name: String, lab: String? = nil, clock: Int64 = 1) throws -> Int64 {
        try filled.addPack(name, lab: lab ?? "\(name)/lab", to: labClass, clock: clock)
    }

    @Test("A class has a limited number of packs, and can still update them")
    func count() throws {
        for number in 1...ClassStore.maxPacks { _ = try add("p\(number)") }
        #expect(throws: StoreError.self) { try add("more") }
        _ = try add("p1", clock: 2)
        #expect(try classes.classPacks(of: labClass.id)?.current.count == ClassStore.maxPacks)
    }

    @Test("An upload has the origin of the release that checked it")
    func origin() throws {
        let id = try add("t")
        #expect(try classes.packs(in: labClass.id).map(\.origin) == [.current])
        let report = #"{"courses":[],"findings":[],"labs":["t/lab"],"logics":{},"omitted":0,"tests":1}"#
        try filled.execute("UPDATE pack SET report = ? WHERE id = ?", [report, id])
        #expect(try classes.packs(in: labClass.id).map(\.origin) == [.release14])
    }

    @Test("Space is freed by deleting versions that no learner has worked on")
    func storage() throws {
        let used = try add("t")
        try filled.begin("t/lab", by: #require(try classes.addMember(named: "Learner 07", to: labClass.id, clock: 1)))
        let (_, replaced) = (try add("t", clock: 5), try add("t", clock: 9))
        try filled.execute("UPDATE pack SET size = ? WHERE state = 'retired'", [ClassStore.maxPackStorageBytes * 2 / 3])
        let latest = try add("t", clock: 12)
        #expect(try classes.packs(in: labClass.id).map(\.id) == [used, replaced, latest])
        try filled.execute("UPDATE pack SET size = ? WHERE id = ?", [ClassStore.maxPackStorageBytes, used])
        #expect(throws: StoreError.self) { try add("t", clock: 15) }
    }

    @Test("An uploaded lab is not part of other classes until the server has it too")
    func publishing() throws {
        let other = try classes.addClass(named: "Networks", clock: 1)
        _ = try add("t")
        for each in [labClass, other] { try classes.setAssignments(["t/lab": nil], of: each.id) }
        #expect(try classes.schedule(of: labClass).contains("t/lab"))
        #expect(try !classes.schedule(of: other).contains("t/lab"))
        try classes.publish(["t/lab"])
        #expect(try classes.schedule(of: other).contains("t/lab"))
    }

    @Test(
        "A data folder from somebody else adds no editions to a bundled lab",
        .disabled(if: TestStore.isPostgres, "It needs a data folder."))
    func trust() throws {
        let lab = "scale-out/overview"
        _ = (try add("t", lab: lab), try add("t", lab: lab, clock: 2))
        let own = LabSearchPath(own: nil, packStores: [InstalledPacks(dataFolder: filled.folder)])
        for (server, expected) in [(own, 3), (LabSearchPath.bundled, 1)] {
            let library = try classes.library(server, withPacksOf: labClass.id)
            #expect((library.folders + library.earlierVersions(lab)).count { $0.hasLab(lab) } == expected)
        }
    }
}
