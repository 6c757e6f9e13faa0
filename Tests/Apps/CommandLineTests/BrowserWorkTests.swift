import Foundation
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("Work in the browser counts for a course")
    struct BrowserWorkTests {
        @Test("It is submitted with --course, verifies, and is continued by run --course")
        func submitted() throws {
            let shardlab = try Shardlab()
            try shardlab.folder.remove("labs")
            // A stored attempt without a name keeps the server from asking for one.
            _ = try shardlab("run", "scale-up/overview", "--script", "-")
            let server = try shardlab.start(["serve", "--port", "0"])
            let greeting = try server.greeting()
            let pages = try #require(PageReader(greeting: greeting))
            for (count, input) in [":solution run", ":check"].enumerated() {
                #expect(try pages.type(input, on: "scale-out/overview", after: "\(count)").status == 200)
            }
            server.terminate()
            #expect(try server.wait().status == 0)

            let submit = try shardlab("submit", "--course", "scale-out", "--learner", "Ada", "-o", "in")
            #expect(submit.status == 0, "\(submit.error)")
            let verify = try shardlab("verify", "in/ada-scale-out-overview.submission")
            #expect(verify.status == 0)
            #expect(verify.output.contains("1 of 3 steps passed"), "\(verify.output)")
            let run = try shardlab("run", "--course", "scale-out", "--script", "-")
            #expect(run.output.contains("Resumed after step 1"), "\(run.output)\(run.error)")
        }
    }
}
