import Foundation
import LabFormat
import TestSupport
import Testing

/// The bundled labs have no diagnostics.
struct LabsLintTests {
    private static let root = Checkout.root.appending(path: "labs").path

    @Test func labsEnhancementsAndCoursesAreWithoutDiagnostics() throws {
        let library = try Library.load(root: Self.root)
        #expect(!library.labs.isEmpty)
        #expect(library.lint().map(\.rendered) == [])
    }

    @Test func theScaleOutLabsHaveTheirStepsMinutesAndPoints() throws {
        let library = try Library.load(root: Self.root)
        let expected: [(name: String, minutes: [Int], points: [Int])] = [
            ("overview", [8, 10, 7], [5, 10, 10]), ("setup", [5, 7, 8], [10, 15, 15]),
            ("execute", [10, 4, 8], [12, 18, 15]),
        ]
        for (name, minutes, points) in expected {
            let found = library.labs.compactMap(\.lab).first { $0.id == "scale-out/\(name)" }
            let lab = try #require(found)
            #expect(lab.steps.map(\.minutes) == minutes)
            #expect(lab.steps.map(\.points) == points)
            let named = Set(lab.steps.compactMap(\.enhancement?.name))
            #expect(named.intersection(library.index?.enhancements ?? []).count == 3)
        }
    }
}
