import Foundation
import LabEngine
import LabFormat
import LabLibrary
import TestSupport
import Testing

@Suite struct ReleasedLabsTests {
    @Test(arguments: Release.earlier.map(\.version))
    func anArchiveHasTheFilesThatTarExtracts(version: String) throws {
        let archive = Checkout.root.appending(path: "Sources/Labs/CEmbeddedLabs/released/\(version).tar.gz").path
        let labs = try #require(LabsFolder.released(version: version))
        let paths = try TestProcess.output(of: ["tar", "-tf", archive]).split(separator: "\n").map(String.init)
        let contents = try paths.flatMap { try #require(labs.bytes($0)) }
        let isSame = try String(decoding: contents, as: UTF8.self) == TestProcess.output(of: ["tar", "-xOf", archive])
        #expect(!paths.isEmpty)
        #expect(isSame)
    }

    @Test func everyReleasedEditionCanBeGraded() throws {
        let known = GradingEditions(library: .bundled)
        for version in Release.earlier.map(\.version) {
            let json = try Data(contentsOf: Checkout.released.appending(path: "\(version)/editions.json"))
            for (lab, edition) in try JSONDecoder().decode([String: String].self, from: json) {
                #expect(known.editions(of: lab).contains { $0.logic.hasPrefix(edition) }, "\(lab) of \(version)")
            }
        }
    }
}
