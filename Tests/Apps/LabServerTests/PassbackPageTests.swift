import Classroom
import Foundation
import LTI
import SQLDatabase
import Storage
import Testing

@testable import LabServer

@Suite("The page about grades on a platform")
struct PassbackPageTests {
    /// The first learner's score was kept by the platform, and the log has 60 entries.
    private func connect(_ graded: GradedClass) throws {
        let url = "https://lms.example"
        let platform: RegisteredPlatform = try graded.classes.register(
            LearningPlatform(
                name: "<u>Campus</u>", issuer: url, clientID: "1", authURL: url, tokenURL: url, jwksURL: url,
                deployments: []), clock: 0)
        let values: StatementArguments = [
            "class": graded.id, "platform": platform.id, "person": graded.room.first.id, "text": "<u>No</u>",
        ]
        let entry = """
            INSERT INTO score_log (class, person, lab, logged, points, max_points, state, problem)
            VALUES (:class, :person, 'sample/shop', 0, 1, 3, 'refused', :text);
            """
        try graded.classes.progress.write { db in
            try db.execute(
                sql: """
                    INSERT INTO platform_context (class, platform, deployment, context) VALUES (:class, :platform, '1', '1');
                    INSERT INTO platform_service (class, used) VALUES (:class, 0);
                    INSERT INTO platform_list (class, kind, url, is_pending, problem) VALUES (:class, 'roster', '', FALSE, :text);
                    INSERT INTO line_item (id, class, url, lab, label) VALUES (1, :class, '', 'sample/shop', :text);
                    INSERT INTO score (line_item, subject, platform, class, person, points, max_points, stamp, offered, state, problem)
                        VALUES (1, 'a', :platform, :class, :person, 1, 3, 0, '', 'kept', :text);
                    """ + String(repeating: entry, count: 60),
                arguments: values)
        }
    }

    @Test("Only a class with a platform has it")
    func withoutPlatform() async throws {
        let graded = try await GradedClass()
        #expect(try await graded.get("platform").status == 404)
        #expect(try await graded.post("platform", ["do": "send"]).status == 404)
        #expect(try await !graded.get("gradebook").body.contains("/platform"))
    }

    @Test("The download warns before a column that receives scores is imported")
    func importingASentColumn() async throws {
        let graded = try await GradedClass()
        try await graded.site.type("1 + 1", at: "/labs/sample/shop", headers: graded.room.second.headers)
        let export = "First name,Last name,Email address,sample/shop (Real)\nLearner,08,l8@example.org,-"
        try await graded.upload([("export.csv", Array(export.utf8))], to: "grades/roster")
        try connect(graded)
        #expect(try await !graded.get("grades").body.contains("already sends"))
        try graded.classes.progress.write { db in
            try db.execute(sql: "UPDATE line_item SET label = 'sample/shop'")
            try db.execute(sql: "UPDATE platform_service SET scopes = ?", arguments: [ServiceScope.scores.rawValue])
        }
        #expect(try await graded.get("grades").body.contains("already sends"))
        #expect(try await !graded.get("grades?form=plain").body.contains("already sends"))
    }

    @Test("It shows the platform's words as text, pages the log, and replaces a grade")
    func withPlatform() async throws {
        let graded = try await GradedClass()
        try connect(graded)
        #expect(try await graded.get("gradebook").body.contains("1 grade has not reached &lt;u&gt;Campus"))
        let page: String = try await graded.get("platform").body
        #expect(page.contains("&lt;u&gt;No") && !page.contains("<u>") && !page.contains("<i>07"))
        #expect(page.ranges(of: "Refused.").count == 50)
        let older = try #require(page.firstMatch(of: /platform\?before=\d+/)).output
        #expect(try await graded.get(String(older)).body.ranges(of: "Refused.").count == 10)

        #expect(try await graded.post("platform", ["do": "replace"]).status == 400)
        for (person, kept) in [(graded.room.second.id, 1), (graded.room.first.id, 0)] {
            #expect(
                try await graded.post("platform", ["do": "replace", "item": "1", "person": "\(person)"]).status == 303)
            #expect(try await graded.get("platform.json").body.contains("\"kept\":\(kept)"))
        }
    }
}
