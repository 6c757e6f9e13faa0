import Foundation
import TestSupport
import Testing

@Suite("Command lines of released versions")
struct ReleasedCommandLineTests {
    /// The help of each command in a release, by the command's name.
    private static func releasedHelp(_ version: String) throws -> [(command: [String], text: Substring)] {
        let text = try Checkout.released.read("\(version)/cli.txt")
        return text.components(separatedBy: "$ shardlab ").compactMap { section in
            let words = section.prefix { $0 != "\n" }.components(separatedBy: " ")
            return words.last == "--help" ? (Array(words.dropLast()), section[...]) : nil
        }
    }

    @Test("Accepts every command and option in the help of earlier releases")
    func acceptsReleasedHelp() throws {
        let shardlab = try Shardlab()
        var checked: Set<[String]> = []
        let versions = ["0.3.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "0.11.0", "0.12.0"]
        for (command, text) in try versions.flatMap(Self.releasedHelp) {
            if checked.insert(command).inserted {
                #expect(try shardlab(command + ["--help"]).status == 0, "\(command)")
            }
            for match in text.matches(of: /\n {2}(?:(-\w), )?(--[a-z-]+)( <)?/)
            where match.2 != "--help" && match.2 != "--version" {
                let needsSwarm = command == ["bench"] && ["--seeds", "--seed", "--from", "--go-on"].contains(match.2)
                let seeds = needsSwarm || match.2 == "--keep-going" && command.first == "bench" ? ["--seeds", "1"] : []
                let start = command + (needsSwarm ? ["swarm"] : []) + seeds
                for name in [match.1, match.2].compactMap(\.self) {
                    // The parser reports these mistakes only for an option that it knows, and nothing is run.
                    let (word, message) =
                        match.3 == nil ? ("\(name)=x", "does not take any value") : ("\(name)", "Missing value for")
                    guard checked.insert(start + [word]).inserted else { continue }
                    #expect(try shardlab(start + [word]).error.contains(message), "\(command) \(name)")
                }
            }
        }
        #expect(checked.count > 250)
    }

    @Test(
        "A released spelling does the same as the current one",
        arguments: [
            ("verify . --csv - --class-list=none.csv", "verify . --csv - --roster none.csv", "none.csv"),
            ("class --class-list none.csv .", "class --roster none.csv .", "none.csv"),
            ("learners forget Ada", "learners delete Ada", "Ada"),
            ("help learners forget", "learners delete --help", "USAGE: shardlab learners delete"),
            ("bench --without kil --go-on --seeds=2 --json swarm", "bench swarm --seeds 2 --without kil", "\"kil\""),
            ("bench --seed 1 elastic-swarm --plant x", "bench elastic-swarm --seed 1 --plant x", "--plant"),
            ("bench --seeds 1 --from 0 fuzz", "bench fuzz --seeds 1 --from 0", "at least 1"),
            ("bench swarm kernal --go-on", "bench run swarm kernal", "Did you mean kernel?"),
        ])
    func spellings(released: String, current: String, part: String) throws {
        let shardlab = try Shardlab()
        let results = try [released, current].map { try shardlab($0.components(separatedBy: " ")) }
        let texts = results.map { $0.output + $0.error }
        #expect(texts[0] == texts[1])
        #expect(results[0].status == results[1].status)
        #expect(texts[0].contains(part))
    }
}
