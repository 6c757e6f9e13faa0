import Foundation
import LabEngine
import LabFormat
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("Attempts at a lab with cases")
    struct CaseTests {
        private static let id = "sample/outage"
        private static let finishing = ":give-up yes\ndb.faults.deleteMany({})\n:check\n"
        private let shardlab: Shardlab
        /// A learner whose seed draws `disk`, and would draw `fan` if the lab had it.
        private let learner: String

        init() throws {
            shardlab = try Shardlab()
            let labs: [Lab] = [try Self.lab(["disk", "link"]), try Self.lab(["disk", "link", "fan"])]
            learner = try #require(
                (1...200).lazy.map { "Learner \($0)" }.first { name in
                    labs.map { $0.drawnCase(seed: SessionIdentity(lab: Self.id, learner: name).seed)?.id }
                        == ["disk", "fan"]
                })
            try write(SampleLab.outage())
        }

        private static func lab(_ cases: [String]) throws -> Lab {
            try #require(parseLab(text: SampleLab.outage(cases), path: "labs/\(id).md").lab)
        }

        private func write(_ text: String) throws { try shardlab.write(text, to: "labs/\(Self.id).md") }

        @discardableResult
        private func run(_ options: String..., input: String = "db.faults.findOne()\n") throws -> String {
            let result = try shardlab(["run", Self.id, "--learner", learner] + options, input: input)
            return result.output + result.error
        }

        @Test func theDrawIgnoresTheOrderAndOtherRemovedCases() throws {
            let labs: [Lab] = try [["disk", "link", "fan"], ["fan", "disk", "link"], ["link", "disk"]].map(Self.lab)
            let draws: [[String?]] = labs.map { lab in (1...60).map { lab.drawnCase(seed: $0)?.id } }
            #expect(draws[0] == draws[1] && Set(draws[0]).count == 3)
            #expect(zip(draws[0], draws[2]).allSatisfy { $0 == "fan" || $0 == $1 })
        }

        @Test func theNextCaseIsTheOneSeenLeast() throws {
            let lab = try Self.lab(["disk", "link", "fan"])
            let session = try Session(lab, identity: SessionIdentity(lab: Self.id, learner: "A"))
            let others = lab.cases.map(\.id).filter { $0 != session.plan.labCase?.id }
            for (seen, unseen) in zip(others, others.reversed()) {
                let seed = try #require(session.seedOfNextCase(opened: [seen: 2, unseen: 1]))
                #expect(lab.drawnCase(seed: seed)?.id == unseen)
                #expect(seed != session.seedOfNextCase(opened: [seen: 2]))
            }
        }

        @Test func theEndOffersPracticeInAnotherCase() throws {
            #expect(try !run().contains("Broken"))
            let end: String = try run(input: Self.finishing)
            for text in ["Broken explanation of disk.", "Your case: Broken disk", "Next case (not graded)"] {
                #expect(end.contains(text), "\(text)")
            }
            #expect(!end.contains("Broken link"))
            let seed = String(try #require(end.firstMatch(of: /--seed (\d+)/)).1)
            #expect(try run("--seed", seed).contains("link'"))
            #expect(try run("--case", "link", input: ":hint\n").contains("Broken hint of link."))
            #expect(try run("--case", "link", "--mode", "demo", input: "").contains("Broken explanation of link."))
            #expect(try run(input: "").contains("Done: 4 of 8 points."))
            #expect(try run("--case", "fan").contains("has no case \"fan\". Choose disk or link."))
            #expect(try shardlab("preview", "sample/shop", "--case", "fan").error.contains("has no cases."))
        }

        @Test func anAttemptKeepsItsCaseWhenTheLabChanges() throws {
            try run(input: "")
            try write(SampleLab.outage(["fan", "link"]))
            #expect(try run("--new-edition", input: "").contains("old edition"))
            let added: String = SampleLab.outage(["fan", "link", "disk"])
            try write(added)
            #expect(try run(input: ":give-up yes\n").contains("carries over"))
            try write(added.replacing("quiz points=4", with: "quiz points=6"))
            let moved: String = try run("--new-edition", input: "db.faults.deleteOne({ _id: 'disk' })\n:check\n")
            #expect(moved.contains("4 of 10 points") && moved.contains("Your case: Broken disk"))
            #expect(try shardlab("export", Self.id, "--answers", "--learner", learner).status == 0)
            let handout: String = try shardlab.read("key/index.html")
            #expect(handout.contains("Broken hint of disk") && !handout.contains("Broken fan"))
        }

        @Test func anUntouchedAttemptGetsACaseOnceTheLabHasThem() throws {
            try write(SampleLab.base)
            try run(input: "")
            try write(SampleLab.outage())
            #expect(try run().contains("disk'"))
            #expect(try run().contains("disk'"))
        }

        @Test func aSubmissionCannotChooseItsCase() throws {
            let (old, new): (Lab, Lab) = (try Self.lab(["disk", "link"]), try Self.lab(["disk", "link", "fan"]))
            func verdict(_ caseID: String?, by labs: Lab...) throws -> Verification {
                let identity = SessionIdentity(lab: Self.id, learner: learner)
                var session = try Session(new, identity: identity, caseID: caseID ?? "disk")
                _ = session.handle(.giveUp)
                var submission = try Submission(text: Submission.text(of: session))
                submission.header.labCase = caseID
                let editions = labs.map { GradingEdition(LabEdition(lab: $0, enhancements: []), source: "labs") }
                return Grading(submission, find: { _ in editions }).verification
            }
            #expect(try verdict("fan", by: new).accepted)
            #expect(try verdict("disk", by: new, old).accepted)
            #expect(try verdict("disk", by: new).reason?.hasPrefix("Its case is not the one") == true)
            #expect(try !verdict("link", by: new, old).accepted)
            #expect(try !verdict(nil, by: new).accepted)
        }

        @Test func handoutsAndReportsNameCasesOnlyWithTheAnswers() throws {
            #expect(try shardlab("export", Self.id).status == 0)
            #expect(try !shardlab.read("site/print.html").contains("Broken"))
            #expect(try shardlab("export", Self.id, "--answers").status == 0)
            let key: String = try shardlab.read("key/index.html")
            for id in ["disk", "link"] {
                #expect(["", "hint of ", "explanation of "].allSatisfy { key.contains("Broken \($0)\(id)") })
            }
            let ids = key.matches(of: #/ id="([^"]+)"/#).map(\.1)
            #expect(Set(ids).count == ids.count)
            for (input, isNamed) in [("db.faults.find()\n", false), (Self.finishing, true)] {
                try run(input: input)
                #expect(try shardlab("report", Self.id, "--learner", learner, "-o", "report").status == 0)
                #expect(try shardlab.read("report/report.html").contains("Broken disk") == isNamed)
            }
        }
    }
}
