import DataFiles
import Foundation
import LabEngine
import LabFormat
import LabHosting
import LabLibrary
import Storage
import TestSupport
import Testing

@Suite("Data files on a server")
struct DataFileTests {
    @Test("A changed file gives a new edition, and a deleted one is taken from the store")
    func changes() throws {
        let shop = try Shop(
            text: SampleLab.shop.replacing("database:", with: "data: [{ file: a.csv, into: a }]\ndatabase:"))
        let file = shop.folder.appending(path: "labs/sample/a.csv")
        let library = LabSearchPath(from: shop.folder)
        let labs = LabProvider(library, store: shop.store)
        func text() throws -> [UInt8]? { try labs.edition(of: "sample/shop").lab.data[0].file.content?.text }
        #expect(throws: HostingError.self) { try text() }
        for content in ["n\n1\n", "n\n2\n"] {
            try Data(content.utf8).write(to: file)
            #expect(try text() == Array(content.utf8))
        }
        let lab = try labs.edition(of: "sample/shop").lab
        let header = JournalHeader(
            lab, enhancements: [], identity: SessionIdentity(lab: lab.id, learner: "ann"), mode: .lab)
        _ = try shop.store.begin(header, texts: library.texts(of: lab.id), clock: 1)
        try FileManager.default.removeItem(at: file)
        #expect(try text() == Array("n\n2\n".utf8))
    }
}
