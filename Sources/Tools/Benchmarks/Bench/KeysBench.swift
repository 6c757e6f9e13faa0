import Foundation
import LabEngine
import SystemIO

extension Benchmark {
    /// `shardlab keys` as a whole process, and the same questions on a real server if `mongod` is on the PATH.
    static let keys = Benchmark(name: "keys") { () throws -> [BenchResult] in
        let file = FileManager.default.temporaryDirectory.appending(path: "shardlab-bench-\(UUID().uuidString).json")
        defer { try? FileManager.default.removeItem(at: file) }
        let bench = KeysBench(file: file)
        let small = try bench.cost(documents: 10_000)
        let large = try bench.cost(documents: 100_000, peers: [bench.peer.measured])
        let work = "8 keys and 4 queries with indexes on 100,000 documents, CPU time of the whole process, median of 3"
        return [
            .time(
                "keys", seconds: large.seconds, wanted: 4,
                conditions: Conditions.with(work + (large.peers.isEmpty ? "; mongod or pymongo was not found" : "")),
                peers: large.peers),
            BenchResult(
                name: "keys-memory", value: large.bytes, unit: "B", better: .lower, wanted: 400e6,
                conditions: Conditions.with("peak resident memory of that process")),
            BenchResult(
                name: "keys-growth", value: large.seconds / small.seconds, unit: "x", better: .lower, wanted: 12,
                conditions: Conditions.with("CPU time for 100,000 documents, divided by that for 10,000")),
        ]
    }

    /// `shardlab keys --rehearse` as a whole process.
    static let rehearsal = Benchmark(name: "rehearsal") { () throws -> [BenchResult] in
        let file = FileManager.default.temporaryDirectory.appending(path: "shardlab-bench-\(UUID().uuidString).json")
        defer { try? FileManager.default.removeItem(at: file) }
        try Data(SampleInvoices.bytes(count: 50_000)).write(to: file)
        let options =
            ["--rehearse", "--key", #"{"tenant":1,"number":"hashed"}"#]
            + SampleInvoices.question.queries.flatMap { ["--query", $0] }
        let cases: [(name: String, size: String, factor: Double)] = [
            ("rehearsal", "900GB", 1), ("rehearsal-9tb", "9TB", 10),
        ]
        return try cases.flatMap { name, size, factor -> [BenchResult] in
            let cost = try KeysBench(file: file).run(options + ["--size", size])
            let work =
                "both methods for \(size) from 50,000 documents, under two queries, CPU time of the whole process"
            return [
                .time(name, seconds: cost.seconds, wanted: 5 * factor, conditions: Conditions.with(work)),
                BenchResult(
                    name: name + "-memory", value: cost.bytes, unit: "B", better: .lower, wanted: 500e6 * factor,
                    conditions: Conditions.with("peak resident memory of that process")),
            ]
        }
    }
}

private struct KeysBench {
    let file: URL

    private static let keys: [String] = [
        #"{"tenant":1}"#, #"{"tenant":"hashed"}"#, #"{"tenant":1,"created":1}"#, #"{"tenant":1,"number":"hashed"}"#,
        #"{"number":1}"#, #"{"number":"hashed"}"#, #"{"created":1}"#, #"{"day":"hashed"}"#,
    ]
    private static let queries: [String] =
        [
            #"{ tenant: "$$doc.tenant", open: true }"#, #"{ number: "$$doc.number" }"#,
            #"{ created: { $gte: "$$doc.created" } }"#, #"[{ $match: { day: "$$doc.day" } }]"#,
        ]

    func cost(documents: Int, peers: [() throws -> BenchResult.Peer?] = []) throws -> (
        seconds: Double, bytes: Double, peers: [BenchResult.Peer]
    ) {
        try Data(SampleInvoices.bytes(count: documents)).write(to: file)
        let options = Self.keys.flatMap { ["--key", $0] } + Self.queries.flatMap { ["--query", $0] }
        var sizes: [Double] = []
        let rounds = try Rounds(.median, peers: peers) {
            let cost = try run(options)
            sizes.append(cost.bytes)
            return cost.seconds
        }
        return (rounds.own, sizes.sorted()[sizes.count / 2], rounds.peers)
    }

    /// The CPU time and the peak memory of one process.
    func run(_ options: [String]) throws -> (seconds: Double, bytes: Double) {
        let process = try ChildProcess(
            .task, executable: "/proc/self/exe", arguments: ["keys", file.path, "--order", "created"] + options)
        _ = try? FileHandle(fileDescriptor: process.socket, closeOnDealloc: true).readToEnd()
        var status: Int32 = 0
        var usage = rusage()
        guard wait4(process.id, &status, 0, &usage) > 0, status == 0 else {
            throw PlainError("shardlab keys failed during the benchmark.", kind: .bug)
        }
        let times = [usage.ru_utime, usage.ru_stime].map { (time: timeval) -> Double in
            let fraction = Double(time.tv_usec) / 1e6
            return Double(time.tv_sec) + fraction
        }
        return (times.reduce(0, +), Double(usage.ru_maxrss) * 1_024)
    }

    var peer: PythonPeer {
        PythonPeer(
            library: "pymongo", work: "wall time of importing, indexing and analyzeShardKey",
            script: """
                \(WireScript.servers)

                from bson import json_util
                with contextlib.ExitStack() as stack:
                    folder = stack.enter_context(tempfile.TemporaryDirectory(prefix="shardlab-bench-"))
                    with socket.create_server(("127.0.0.1", 0)) as probe:
                        port = probe.getsockname()[1]
                    options = ["--bind_ip", "127.0.0.1", "--port", str(port), "--replSet", "keys", "--dbpath", folder]
                    spawn(stack, [], ["mongod", "--nounixsocket", *options], stdout=subprocess.DEVNULL)
                    client = connect(stack, port)
                    client.admin.command("replSetInitiate")
                    wait_until(lambda: client.admin.command("hello")["isWritablePrimary"])
                    documents = [json_util.loads(line) for line in open(\(file.path.debugDescription))]
                    start = time.perf_counter()
                    client.test.invoices.insert_many(documents)
                    for key in [\(Self.keys.joined(separator: ", "))]:
                        client.test.invoices.create_index(list(key.items()))
                        client.admin.command("analyzeShardKey", "test.invoices", key=key, readWriteDistribution=False)
                    print(time.perf_counter() - start, "on", build(client))
                """)
    }
}
