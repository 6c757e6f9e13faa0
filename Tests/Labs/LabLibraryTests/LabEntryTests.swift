import LabLibrary
import Testing

@Suite struct LabEntryTests {
    @Test func theOutlineOfABundledLabAgreesWithTheWholeLab() {
        for id in LabsFolder.bundled.ids() {
            var whole = LabEntry(id, in: .bundled)
            #expect(whole.edition != nil)
            whole.edition = nil
            #expect(LabEntry(id, in: .bundled, withEdition: false) == whole)
        }
    }
}
