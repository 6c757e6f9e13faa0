import Classroom
import Foundation
import LabLibrary
import Storage
import StoreTestSupport
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("run follows the assignments of a server's store") struct AssignmentRunTests {
        private let shardlab: Shardlab
        private let classes: ClassStore
        private let id: ClassID

        init() throws {
            shardlab = try Shardlab()
            classes = ClassStore(try DataStore(folder: shardlab.folder.appending(path: "server")))
            id = try classes.addClass(named: "Autumn", clock: 0).id
            _ = try classes.addMember(named: "ann", to: id, clock: 0)
            var rules = Assignment(due: WallTime.now() + 86_400)
            (rules.hasHints, rules.maxAttempts) = (false, 1)
            try classes.changeSchedule(of: id) { $0.assignments["sample/shop"] = rules }
            try shardlab.write(":hint\n:solution\n", to: "script")
        }

        private func run(_ options: String...) throws -> String {
            let result = try shardlab(["run", "sample/shop", "--learner", "ann", "--data-dir", "server"] + options)
            return (result.output + result.error).split(whereSeparator: \.isWhitespace).joined(separator: " ")
        }

        @Test func helpIsWithheld() throws {
            let output = try run("--script", "script")
            for text in ["Assigned in Autumn", "Hints are turned off", "have not been released"] {
                #expect(output.contains(text))
            }
            for options in [["--mode", "demo"], ["--seed", "1"], ["--step", "1"]] {
                #expect(try run(options[0], options[1]).contains("until the solutions of this lab are released"))
            }
        }

        @Test func aFileDoesNotPassForTheBundledLabWithItsPath() throws {
            try shardlab.write(Shardlab.lab, to: "labs/scale-out/overview.md")
            _ = try shardlab(
                "run", "labs/scale-out/overview.md", "--learner", "ann", "--data-dir", "server", "--script", "script")
            let header = try #require(try classes.progress.summaries().first).attempt.header
            #expect(try !CourseRules(store: classes.progress, library: .bundled).isKnownEdition(header))
        }

        @Test func attemptsAreLimitedInEachClass() throws {
            _ = try run("--script", "script")
            #expect(try run("--again", "--script", "script").contains("allows 1 attempt"))
            let person = try #require(try classes.members(of: id).first).person.id
            let spring = try classes.addClass(named: "Spring", labs: ["sample/shop"])
            try classes.set(.learner, of: person, in: spring.id, clock: 0)
            _ = try run("--class", "spring", "--script", "script")
            #expect(try classes.progress.summaries().count == 2)
            #expect(try run("--class", "Winter").contains("Choose \"Autumn\" or \"Spring\""))
        }
    }
}
