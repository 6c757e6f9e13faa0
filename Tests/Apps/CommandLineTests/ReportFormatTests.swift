import Foundation
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("Reports of lint and test")
    struct ReportFormatTests {
        private static let misspelled = Shardlab.lab.replacing("database:", with: "databse:")
        private static let message = "Unknown key `databse` in the front matter. Did you mean `database`? [unknown-key]"

        @Test("Labs that cannot be read fail, and the others are still tested")
        func badFiles() throws {
            let shardlab = try Shardlab()
            try shardlab.write(Self.misspelled, to: "labs/sample/a.md")
            try Data([0x0A, 0xFF]).write(to: shardlab.folder.appending(path: "labs/sample/z.md"))
            let test = try shardlab("test", "--junit", "out/new/report.xml")
            let lines = test.output.split(separator: "\n").map(String.init)
            try #require(lines.count == 5, "\(test.output)\(test.error)")
            #expect(lines[0] == "labs/sample/a.md:7: \(Self.message)")
            #expect(lines[1] == "sample/a: not tested because of 1 error.")
            #expect(lines[2].hasSuffix("tests passed with 1 seed."))
            #expect(lines[3].hasPrefix("labs/sample/z.md:2: This byte is not valid UTF-8."))
            #expect(test.status == 1)
            let failure = "name=\"lint: unknown-key on line 7\" file=\"labs/sample/a.md\" line=\"7\"><failure "
            #expect(try shardlab.read("out/new/report.xml").contains(failure))
            #expect(try shardlab("test", "sample/a").status == 2)
            #expect(try shardlab("test", "--junit", "out").error.hasPrefix("shardlab: Cannot write out."))
        }

        @Test("Standard input is linted in place of the file, with the files around it")
        func standardInput() throws {
            let shardlab = try Shardlab()
            let unsaved = try shardlab(
                "lint", "-", "--name", "labs/sample/shop.md", "--format", "gcc", input: Self.misspelled)
            #expect(unsaved.output == "labs/sample/shop.md:7:1: error: \(Self.message)\n")
            #expect(unsaved.status == 1)
            let linked = Shardlab.lab.replacing("database: shop", with: "prerequisites: [sample/shop, sample/shoq]")
            let new = try shardlab("lint", "-", "--name", "labs/new/lab.md", input: linked)
            #expect(
                new.output
                    == "labs/new/lab.md:7:30: Unknown lab `sample/shoq`. Did you mean `sample/shop`? [unknown-lab]\n")
            let wide = Shardlab.lab.replacing("[lab, demo]", with: "[𝒳, x]")
            let sarif = try shardlab("lint", "-", "--name", "labs/sample/shop.md", "--sarif", input: wide)
            #expect(sarif.output.contains("\"startColumn\" : 13"))
        }

        @Test("Lab text and file names cannot inject workflow commands")
        func annotations() throws {
            let shardlab = try Shardlab()
            let failing = Shardlab.lab.replacing("[{ _id: 1 }, { _id: 2 }]", with: "[{ _id: 1 }]")
            try shardlab.write(failing, to: "labs/sample/shop.md")
            try shardlab.write(Self.misspelled, to: "labs/sample/x\n::notice::##[group].md")
            try shardlab.write("", to: "labs/\n::notice::##[group].md")
            let test = try shardlab("test", "--format", "github")
            let lint = try shardlab("lint", "--format", "github")
            let missing = try shardlab("test", "--format", "github", "\n::notice::##[group]")
            #expect(
                test.output.hasPrefix("::error file=labs/sample/shop.md,line=33,title=shardlab test (wrong answer)::"))
            #expect(test.output.contains("%0ATo reproduce: shardlab run sample/shop "))
            #expect(lint.output.hasPrefix("::error file=labs/sample/x%0A%3A%3Anotice%3A%3A##[group].md,line=7,col=1,"))
            #expect([test.status, lint.status, missing.status] == [1, 1, 2])
            let lines = [test, lint, missing].flatMap { ($0.output + $0.error).split(separator: "\n") }
            for line in lines where !line.hasPrefix("::error file=") {
                #expect(!line.contains("::") && !line.contains("##["), "\(line)")
            }
        }

        @Test("Conflicting options are rejected")
        func options() throws {
            let shardlab = try Shardlab()
            let refused: [(call: String, message: String)] = [
                ("lint --json --sarif", "--json and --sarif cannot"),
                ("lint --json --format github", "--json and --format github cannot"),
                ("lint -", "- needs --name"), ("lint --name a.md", "--name only applies"),
                ("lint - labs --name a.md", "- cannot be used"),
                ("test --format sarif", "Available formats: text, github, json."),
                ("test --watch --format github", "--watch and --format github cannot"),
                ("schema quizz", "Did you mean quiz?"),
            ]
            for (call, message) in refused {
                let result = try shardlab(call.split(separator: " ").map(String.init))
                #expect(result.status == 2 && result.error.contains(message), "\(call): \(result.error)")
            }
            #expect(try shardlab("lint", "--json", "--format", "json").status == 0)
        }
    }
}
