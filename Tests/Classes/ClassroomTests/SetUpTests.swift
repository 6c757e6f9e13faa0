import Classroom
import Storage
import StoreTestSupport
import TestSupport
import Testing

@Suite struct SetUpTests {
    private let classes: ClassStore

    init() throws { classes = ClassStore(try TestStore.open()) }

    @Test("The first start makes one class of the named learners with no labs, and later starts change nothing")
    func firstStart() throws {
        for name in ["Ada", "Instructor", "me"] { _ = try classes.progress.addedPerson(learner: name, clock: 1) }
        let administrator = try classes.setUp(clock: 2)
        let labClass = try #require(try classes.classes().first)
        #expect(labClass.admission == .code)
        #expect(try classes.schedule(of: labClass).labs.isEmpty)
        let members = try classes.members(of: labClass.id).map(\.person)
        #expect(members.map(\.name) == ["Ada", "Instructor"] && !members.contains(where: \.isAdministrator))

        try classes.deleteClass(labClass.id)
        #expect(try classes.setUp(clock: 3) == administrator && classes.classes().isEmpty)
    }

    @Test("A join code avoids similar characters, and can be typed in any case, with or without separators")
    func joinCode() throws {
        let labClass = try classes.addClass(named: "Databases", clock: 1)
        let typed = " \(labClass.code.description.lowercased().replacing("-", with: " – ")) "
        #expect(try classes.labClass(code: JoinCode(typed)) == labClass)
        #expect(try classes.labClass(code: JoinCode("")) == nil)
        #expect(JoinCode("ｋ７Ｍ－４ＱＤ") == JoinCode("K7M-4QD"))
        let pattern = /[2-9A-HJKMNP-Z]{3}-[2-9A-HJKMNP-Z]{3}/
        for _ in 0..<50 { #expect(JoinCode.random().description.wholeMatch(of: pattern) != nil) }
    }
}
