import LabEngine
import LabFormat
import SystemIO

extension Benchmark {
    static let compose: Benchmark = Benchmark(name: "compose") {
        let times = try (0..<5).map { _ in
            try Stopwatch.seconds {
                let printed = ComposeSample.play(ComposeSample.file, seed: 1)
                guard printed.hasSuffix("\n3") else { throw PlainError("The collection is not sharded: \(printed)") }
            }
        }
        return .time(
            "compose", seconds: times.sorted()[times.count / 2], wanted: 0.3,
            conditions: Conditions.with(
                "reading a Compose file of 14 processes, starting them and sharding a collection, median of 5"))
    }
}

/// Three shards and the config servers with three members each, two routers, and a job that connects them.
enum ComposeSample {
    static let file: String = {
        var services = ["x-mongo: &mongo { image: 'mongo:${VERSION:-8.0}' }", "services:"]
        var (initiations, additions) = ([String](), [String]())
        for set in ["cfg", "a", "b", "c"] {
            let command = "mongod --\(set == "cfg" ? "configsvr" : "shardsvr") --replSet \(set) --port 27017"
            services += (1...3).map { "  \(set)\($0): { <<: *mongo, command: \(command) }" }
            let members = (1...3).map { "{ _id: \($0), host: \"\(set)\($0)\" }" }.joined(separator: ", ")
            let role = set == "cfg" ? "configsvr: true, " : ""
            initiations.append(
                "mongosh --host \(set)1 --eval 'rs.initiate({ _id: \"\(set)\", \(role)members: [\(members)] })'")
            if set != "cfg" {
                additions.append("mongosh --host router1 --eval 'sh.addShard(\"\(set)/\(set)1:27017\")'")
            }
        }
        let router = "mongos --configdb cfg/cfg1:27017,cfg2:27017,cfg3:27017 --bind_ip_all"
        services += (1...2).map { "  router\($0): { <<: *mongo, command: '\(router)', ports: ['2710\($0):27017'] }" }
        let job = ["  init:", "    <<: *mongo", "    command:", "      - bash", "      - -c", "      - |"]
        return (services + job + (initiations + ["sleep 15"] + additions).map { "        " + $0 }).joined(
            separator: "\n")
    }()

    private static let inputs: [String] = [
        "docker compose up -d", "mongosh --port 27101", "sh.shardCollection('test.items', { _id: 'hashed' })",
        "Object.keys(db.items.stats().shards).length",
    ]

    /// Returns what the inputs print, or why the lab does not start.
    static func play(_ file: String, seed: UInt64) -> String {
        let text = Lab.freeSource(title: "Compose", frontMatter: "sandbox: { compose: compose.yaml }", step: "Start")
        let files = LabFiles { $0 == "compose.yaml" ? Array(file.utf8) : nil }
        let parsed = parseLab(text: text, path: "sample/compose.md", files: files)
        guard let lab = parsed.lab, parsed.isPlayable,
            var session = try? Session(lab, identity: SessionIdentity(lab: lab.id, learner: "me", practiceSeed: seed))
        else { return parsed.diagnostics.map(\.rendered).joined(separator: "\n") }
        return inputs.flatMap { session.handle(.command($0)) }.printedText
    }
}
