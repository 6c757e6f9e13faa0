import LabFormat
import Testing

@testable import LabEngine

@Suite("Submissions")
struct SubmissionTests {
    private func session() throws -> Session {
        var session = try Shop.session()
        session.type(ReplayTests.inputs)
        return session
    }

    private func verify(_ text: String) throws -> Verification {
        let lab = try Sample.lab(Shop.text)
        return Sample.verification(of: text, by: lab)
    }

    /// The text with a recomputed seal, as a learner who tampers with it would write it.
    private func resealed(_ text: String) throws -> String {
        var rows = text.split(separator: "\n").map(String.init)
        var seal = try JSONLine.decode(Submission.Seal.self, from: rows.removeLast())
        seal.lines = rows.count - 1
        seal.digest = SHA256Text.of(rows.map { $0 + "\n" }.joined())
        return try rows.map { $0 + "\n" }.joined() + JSONLine.encode(seal) + "\n"
    }

    @Test("A submission replays to the same points and steps, with identical bytes each time")
    func accepted() throws {
        let session = try session()
        let text = try Submission.text(of: session)
        let verification = try verify(text)
        #expect(verification.reason == nil)
        #expect(verification.accepted)
        #expect(verification.points == session.points)
        #expect(verification.of == 19)
        #expect(verification.steps?.map(\.passed) == [true, true, true])
        #expect(verification.learner == "ann")
        #expect(try JSONLine.encode(verification) == JSONLine.encode(verify(text)))
    }

    @Test("Rejects a submission that is truncated at any point")
    func cut() throws {
        let text = try Submission.text(of: session())
        for count in [0, 1, 100, text.utf8.count / 2, text.utf8.count - 2] {
            let verification = try verify(String(text.prefix(count)))
            #expect(!verification.accepted)
            #expect(verification.reason != nil)
        }
        let rows = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
        let cut = (rows.prefix(4) + rows.suffix(2)).joined(separator: "\n")
        #expect(
            try verify(cut).reason
                == "It is truncated or was edited: its journal has 3 lines instead of \(rows.count - 3). Hand in the whole file."
        )
    }

    @Test("Rejects an altered submission by its digest or, if it was resealed, by its replay")
    func altered() throws {
        let text = try Submission.text(of: session())
        let changed = text.replacing("{ _id: 2 }", with: "{ _id: 9 }")
        #expect(
            try verify(changed).reason
                == "It was altered: its digest does not match. Hand in the file as shardlab submit wrote it.")
        #expect(try verify(resealed(changed)).reason?.contains("does not replay") == true)
    }

    @Test("Rejects a submission with a changed name, even if it was resealed")
    func renamed() throws {
        let text = try Submission.text(of: session())
        let renamed = try resealed(text.replacing("\"learner\":\"ann\"", with: "\"learner\":\"bob\""))
        #expect(
            try verify(renamed).reason
                == "Its seed does not belong to learner \"bob\" in sample/sample, so the name was changed. Hand in your own work."
        )
        let seed = Hex64(SessionIdentity(lab: "sample/sample", learner: "bob").seed).description
        let own = Hex64(SessionIdentity(lab: "sample/sample", learner: "ann").seed).description
        #expect(try !verify(resealed(renamed.replacing(own, with: seed))).accepted)
    }

    @Test("Rejects claims that the replay does not confirm")
    func claims() throws {
        let text = try Submission.text(of: session())
        let rows = text.split(separator: "\n").map(String.init)
        var seal = try JSONLine.decode(Submission.Seal.self, from: rows[rows.count - 1])
        seal.points += 1
        let more = try rows.dropLast().map { $0 + "\n" }.joined() + JSONLine.encode(seal) + "\n"
        #expect(try verify(more).reason?.hasPrefix("It claims \(seal.points) of 19 points") == true)
    }

    @Test("Practice, demonstrations and unknown labs are refused")
    func notCounting() throws {
        #expect(
            try verify(Submission.text(of: Shop.session(seed: 5))).reason?.hasPrefix("It is a practice run") == true)
        #expect(
            try verify(Submission.text(of: Shop.session(mode: .demo))).reason?.hasPrefix("It is a demonstration")
                == true)
        let text = try Submission.text(of: session())
        #expect(
            Sample.verification(of: text, by: nil).reason
                == "There is no lab sample/sample here. Run verify in the folder that contains the labs, or pass that folder with --labs."
        )
    }

    @Test(
        "Rejects a file that is not a submission",
        arguments: ["{}", "hello\nworld\nagain\n", "{\"format\":1}\n\n"])
    func invalidInput(text: String) throws {
        #expect(try verify(text).reason == SubmissionError.notASubmission.description)
    }
}
