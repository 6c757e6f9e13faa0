import Classroom
import Storage
import StoreTestSupport
import TestSupport
import Testing

@Suite struct MemberTests {
    @Test(
        "Invisible characters do not make a taken name available, and the name 'me' is reserved",
        arguments: [
            "Ada\u{FE0F}", "Ada\u{3164}", "A\u{34F}da", "Ada\u{E0100}", "Ada\u{2800}", "me", "ME", "me\u{FE0F}",
        ])
    func taken(name: String) throws {
        let classes = ClassStore(try TestStore.open())
        let id = try classes.addClass(named: "Databases", clock: 1).id
        #expect(try classes.addMember(named: "Ada", to: id, clock: 1) != nil)
        #expect(try classes.addMember(named: name, to: id, clock: 1) == nil)
    }
}
