import Foundation
import TestSupport
import Testing

extension CommandLineTests {
    /// A course of two labs, the second of which needs the first.
    @Suite("A course is played in its order")
    struct CourseTests {
        private static let course = """
            ---
            title: Two Shops
            labs:
              - sample/shop
              - { lab: sample/second, requires: [sample/shop] }
            modes: [lab, demo]
            audience: Shopkeepers.
            story: A shop becomes two.
            resources:
              - { title: Shops, url: "https://example.org/shops", reason: It counts them. }
            questions:
              - { ask: "Why two?", answer: "One was too small." }
            ---

            Take your time.
            """

        private func course() throws -> Shardlab {
            let shardlab = try Shardlab()
            try shardlab.write(
                Shardlab.lab.replacingOccurrences(of: "The Shop", with: "The Second"), to: "labs/sample/second.md")
            try shardlab.write(Self.course, to: "labs/courses/shops.md")
            return shardlab
        }

        private static let solved = "db.items.insertOne({ _id: 1 })\n:check\n"

        @Test("It is listed and shown with its labs, prerequisites, resources and answers")
        func shown() throws {
            let shardlab = try course()
            let courses = try shardlab("list", "--courses", "--plain")
            #expect(courses.output.contains("course shops, title Two Shops, labs 2, minutes 10, points 8"))
            #expect(try shardlab("list", "--courses", "--json").output.contains("\"sample/second\""))
            let text = try shardlab("show", "shops").output
            for part in [
                "Two Shops (course shops)", "For: Shopkeepers.", "A shop becomes two.", "Take your time.",
                "2. sample/second: The Second (5 min), after sample/shop", "Shops: https://example.org/shops",
                "1. Why two?", "One was too small.", "Start with: shardlab run --course shops",
            ] { #expect(text.contains(part), "\(part)") }
        }

        @Test("Labs are listed in the order in which to play them, with whole titles")
        func listed() throws {
            let shardlab = try course()
            try shardlab.write(
                Self.course.replacing("Two Shops", with: "The Second First?").replacing(
                    "labs:", with: "place: 1\nlabs:"
                )
                .replacing("  - sample/shop\n", with: "").replacing(", requires: [sample/shop]", with: ""),
                to: "labs/courses/wholesale.md")
            try shardlab.write(Shardlab.lab.replacing("The Shop", with: "Alone"), to: "labs/sample/alone.md")
            let text = try shardlab("list", "--plain").output
            let rows = text.split(separator: "\n").map { $0.prefix { $0 != "," } }
            #expect(
                rows.prefix(9) == [
                    "The Second First? (your course wholesale)", "lab sample/second", "Two Shops (your course shops)",
                    "lab sample/shop", "lab sample/second", "Your other labs", "lab sample/alone",
                    "Learn sharding (course sharding)", "lab scale-out/overview",
                ])
            #expect(rows.last == "Start with: shardlab run sample/second")
            let json = try shardlab("list", "--json").output
            let ids = json.matches(of: /"id" : "([^"]+)"/).map(\.1)
            #expect(ids.prefix(3) == ["sample/alone", "sample/second", "sample/shop"])
            #expect(json.matches(of: /"source" : "(\w+)"/).map(\.1).prefix(4) == ["own", "own", "own", "bundled"])
            let wrong = try shardlab("run", "shops").error
            #expect(wrong.contains("There is no lab \"shops\". It is a course: use --course shops."))
        }

        @Test("An easier copy of a lab cannot be played in the course, and unlocks nothing")
        func easierCopy() throws {
            let shardlab = try course()
            try shardlab.write(
                Shardlab.lab.replacing("countDocuments() == 1", with: "countDocuments() == 0"),
                to: "own/sample/shop.md")
            let copy = try shardlab("run", "own/sample/shop.md", "--course", "shops", input: ":check\n")
            #expect(copy.status == 2)
            #expect(
                copy.error
                    == "shardlab: own/sample/shop.md differs from the edition of sample/shop that the course shops uses. Omit --course to run it, or continue with: shardlab run sample/shop --course shops\n"
            )
            try shardlab.write(Shardlab.lab, to: "own/sample/shop.md")
            let equal = try shardlab("run", "own/sample/shop.md", "--course", "shops", input: Self.solved)
            #expect(equal.status == 0, "\(equal.error)")
        }

        @Test("A lab is locked until its prerequisites are done, and the next lab is found")
        func order() throws {
            let shardlab = try course()
            let early = try shardlab("run", "sample/second", "--course", "shops", input: Self.solved)
            #expect(early.status == 2)
            #expect(
                early.error.contains(
                    "In the course shops, sample/second requires sample/shop (not started)."))
            let first = try shardlab("run", "--course", "shops", input: Self.solved)
            #expect(first.status == 0)
            #expect(first.output.contains("Lab 1 of 2 in the course shops: Two Shops\n"))
            #expect(first.output.contains("A shop becomes two."))
            #expect(first.output.contains("1 of 2 labs, 4 points. Next is sample/second: shardlab run --course shops"))
            let second = try shardlab("run", "--course", "shops", input: Self.solved)
            #expect(second.output.contains("The Second"))
            #expect(second.output.contains("The course shops is complete: 2 of 2 labs, 8 points."))
            let third = try shardlab("run", "--course", "shops")
            #expect(third.status == 2)
            #expect(third.error.contains("The course shops is complete"))
        }

        @Test("Progress is shown by course")
        func progress() throws {
            let shardlab = try course()
            #expect(try shardlab("progress", "--courses").output.contains("No courses started yet."))
            _ = try shardlab("run", "--course", "shops", input: Self.solved)
            let told = try shardlab("progress", "--plain").output
            #expect(told.contains("learner me, course shops, labs done 1 of 2, points 4, next sample/second"))
            let places = try shardlab("progress", "--courses", "--plain").output
            #expect(places.contains("[x] sample/shop: 1 of 1 step, 4 points"))
            #expect(places.contains("[ ] sample/second: not started"))
        }

        @Test("Work outside the course is continued in it, and counts for it")
        func outside() throws {
            let shardlab = try course()
            _ = try shardlab("run", "sample/shop", input: "db.items.insertOne({ _id: 1 })\n")
            let inside = try shardlab("run", "--course", "shops", input: ":check\n")
            #expect(inside.output.contains("1 of 2 labs, 4 points. Next is sample/second"), "\(inside.output)")
            #expect(try shardlab("learners", "list").output == "me  1 attempt\n")
        }

        @Test("Rejects an unknown course, and a mode that the course does not allow")
        func refused() throws {
            let shardlab = try course()
            let mode = try shardlab("run", "sample/shop", "--course", "shops", "--mode", "expert")
            #expect(mode.status == 2)
            #expect(mode.error.contains("The course shops does not allow expert mode. Use --mode lab or demo."))
            let name = try shardlab("run", "sample/shop", "--course", "shop")
            #expect(name.error.contains("There is no course \"shop\". Did you mean shops?"))
            #expect(try shardlab("run").error.contains("Specify a lab, or a course with --course."))
            let practice = try shardlab(
                "run", "sample/second", "--course", "shops", "--seed", "5", input: Self.solved)
            #expect(practice.status == 0)
        }
    }
}
