import LabFormat
import SimKernel
import TestSupport
import Testing

@testable import LabEngine

/// Small labs, written as a lab's author would write them.
enum Sample {
    static let head: String = SampleLab.headWithVariables

    /// Parses a lab; a diagnostic fails the test.
    static func lab(_ text: String, origin: LabOrigin = .current) throws -> Lab {
        var files = LabFiles.empty
        files.origin = origin
        let parsed = parseLab(bytes: Array(text.utf8), path: "labs/sample/sample.md", files: files)
        let errors = parsed.diagnostics.filter { $0.severity == .error }
        #expect(errors.map(\.rendered) == [])
        return try #require(parsed.lab)
    }

    /// The lab's plan for a learner.
    static func plan(_ text: String, learner: String = "ann", mode: Mode = .lab) throws -> LabPlan {
        var generator = Generator(seed: SessionIdentity(lab: "sample/sample", learner: learner).seed)
        return try LabPlan(lab(text), mode: mode, generator: &generator)
    }

    /// The result of `verify` for a submission's text, with only this lab available, or none.
    static func verification(of text: String, by lab: Lab?) -> Verification {
        Grading(Array(text.utf8)) { header -> [GradingEdition] in
            guard let lab, lab.id == header.lab else { return [] }
            return [GradingEdition(LabEdition(lab: lab, enhancements: []), source: "labs")]
        }.verification
    }
}
