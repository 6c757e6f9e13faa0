import BSON
import Testing

@Suite struct CapacityTests {
    /// Memory limits count a document's bytes, so it must not hold much more.
    @Test func aDocumentReleasesTheMemoryOfAReplacedField() {
        let large: BSONDocument = ["a": 1, "m": .string(String(repeating: "x", count: 100_000)), "z": 2]
        let small = large.setting("m", "y")
        #expect(small == ["a": 1, "m": "y", "z": 2])
        #expect(small.bytes.capacity < 1_000)
    }
}
