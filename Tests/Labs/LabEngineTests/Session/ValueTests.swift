import LabFormat
import Testing

@testable import LabEngine

@Suite("Sessions are small values")
struct ValueTests {
    /// Every struct that holds one of these gets copying code in proportion to its size.
    @Test func sizes() {
        #expect(MemoryLayout<Session>.size <= 128)
        #expect(MemoryLayout<SessionState>.size <= 72)
        #expect(MemoryLayout<Effect>.size <= 64)
        #expect(MemoryLayout<LabEdition>.size <= 16)
    }

    @Test("Changing a copy leaves the original as it was")
    func copies() throws {
        var original = try Shop.session()
        var copy = original
        copy.type(.command("let n = 7"), .fill(1, "1"), .hint)
        copy.type(Shop.items + [.answer(1, "1"), .check, .next])
        #expect(copy.stepNumber == 2)

        var fresh = try Shop.session()
        #expect(original.journal == fresh.journal)
        #expect(original.stateHash() == fresh.stateHash())
        #expect(original.state.entered.isEmpty && original.hintsShown.isEmpty)
        let probe = Input.command("[typeof n, db.items.countDocuments(), start(() => db.items.countDocuments())]")
        #expect(original.type(probe) == fresh.type(probe))
    }
}
