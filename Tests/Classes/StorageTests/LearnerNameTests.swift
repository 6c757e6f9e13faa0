import Storage
import StoreTestSupport
import TestSupport
import Testing

@Suite("Names of learners")
struct LearnerNameTests {
    @Test(
        "Different ways of typing a name give the same name",
        arguments: [
            "Zoë  Müller", " Zoe\u{308} Mu\u{308}ller ", "Zoë\u{A0}Müller", "Zoë\tMüller\n", "\u{200E}Zoë Müller",
        ])
    func normalized(text: String) {
        #expect(LearnerName.normalized(text) == "Zoë Müller")
        #expect(LearnerName.key(text.uppercased()) == "zoë müller")
    }

    @Test("A joiner stays in a name, but does not tell two names apart")
    func joiner() {
        let name = "علی\u{200C}رضا"
        #expect(
            LearnerName.normalized(" \(name)\u{200E}").map { Array($0.unicodeScalars) } == Array(name.unicodeScalars))
        #expect(LearnerName.key(name) == LearnerName.key("علیرضا"))
    }

    @Test(
        "Rejects empty and overlong names",
        arguments: [
            "", " \n", "\u{200D} \u{200C}", "\u{3164}", "\u{FE0F}", "\u{2800}", String(repeating: "x", count: 101),
        ])
    func refused(text: String) {
        #expect(LearnerName.normalized(text) == nil)
    }

    @Test("Learners who are already stored with invisible characters keep their own work")
    func storedInvisible() throws {
        let store = try TestStore.open()
        let names = ["Ada", "Ada\u{FE0F}", "\u{3164}"]
        for name in names { _ = try store.begin(Samples.header(learner: name), texts: Samples.texts, clock: 1) }
        #expect(try names.map(store.existing) == names)
    }

    @Test("Work without a name is claimed once, until the claimant is deleted")
    func claimed() throws {
        let store = try TestStore.open()
        #expect(try store.claimUnnamedWork(for: "Ada", clock: 1) == "Ada")
        #expect(try store.claimUnnamedWork(for: "Bo", clock: 1) == "Ada")
        try store.remember(name: "Ada")
        try store.forget(learner: "Ada")
        #expect(try store.claimant() == nil && store.rememberedName() == nil)
    }

    @Test("A stored learner keeps the first spelling; a name given at a terminal is remembered")
    func stored() throws {
        let store = try TestStore.open()
        _ = try store.begin(Samples.header(learner: "Ada L."), texts: Samples.texts, clock: 1)
        #expect(try store.knownName("ada l.") == "Ada L.")
        #expect(try store.knownName("Bo") == "Bo")
        #expect(try store.rememberedName() == nil)
        try store.remember(name: "Ada L.")
        #expect(try store.rememberedName() == "Ada L.")
    }
}
