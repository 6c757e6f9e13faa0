import Foundation
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("A seed of the swarm is the same in every process")
    struct SwarmReplayTests {
        /// What a seed did, with its trace hash.
        private func line(_ seed: String, _ shardlab: Shardlab) throws -> String {
            let result = try shardlab("bench", "swarm", "--seed", seed)
            #expect(result.status == 0, "\(result.error)")
            #expect(result.output.contains(", trace "))
            return result.output
        }

        @Test("A seed gives the same trace hash in two processes, and another seed gives a different one")
        func trace() throws {
            let shardlab = try Shardlab()
            let first = try line("3", shardlab)
            #expect(try line("3", shardlab) == first)
            let hashes = try [first, line("4", shardlab)].map { $0.split(separator: " ").last }
            #expect(hashes[0] != hashes[1])
        }

        @Test("A failing seed prints a command that reproduces it, with the injected bug and the omitted parts")
        func replay() throws {
            let shardlab = try Shardlab()
            let options = ["--plant", "doubleRetry", "--without", "moveUnderFaults"]
            let found = try shardlab(["bench", "swarm", "--seeds", "1000"] + options)
            #expect(found.status == 1)
            let replay = try #require(found.error.split(separator: "Replay it with: ").last).trimmingCharacters(
                in: .whitespacesAndNewlines)
            #expect(replay.hasSuffix(" --plant doubleRetry --without moveUnderFaults"))
            let result = try shardlab(replay.split(separator: " ").dropFirst().map(String.init))
            #expect(result.status == 1)
            #expect(result.output.contains("failed; replay: \(replay)\n"))
        }

        @Test("Reports an unknown part or injected bug")
        func unknown() throws {
            let shardlab = try Shardlab()
            let result = try shardlab("bench", "swarm", "--seed", "1", "--without", "kil")
            #expect(result.status == 2)
            #expect(
                result.error.hasPrefix(
                    "shardlab: \"kil\" is not a valid value for --without. Valid values: kill, pause, "))
        }
    }
}
