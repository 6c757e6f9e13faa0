import BSON
import Foundation
import SimKernel
import SystemIO
import Wording

extension Benchmark {
    /// A learner's try: five queries saturate three shards, and then one of them gets an index.
    static let queries = Benchmark(name: "queries") {
        var bench = BenchSandbox()
        try bench.run(["shardCollection": "bench.orders", "key": ["customer": "hashed"]], database: "admin")
        try bench.run(Orders.insert)
        let queries: [BSONDocument] = [
            ["filter": ["customer": "$$doc.customer"], "sort": ["placed": -1], "limit": 10],
            ["filter": ["parcel": "$$doc.parcel"], "newest": 200], ["filter": ["_id": "$$doc._id"]],
            ["filter": ["status": 1], "sort": ["placed": 1], "limit": 20], ["filter": ["total": "$$doc.total"]],
        ]
        let seconds = try Stopwatch.median(rounds: 5) {
            var copy = bench
            try copy.call("load.start", Orders.load(queries, rate: 100_000))
            try copy.run(Orders.createIndexes([["parcel": 1]]))
            try copy.wait(.minutes(2))
        }
        return .time(
            "queries", seconds: seconds, wanted: 0.15,
            conditions: Conditions.with(
                "starting five queries on 8,000 documents, one index build, two virtual minutes"))
    }

    /// Compares the prices of queries with the CPU time of the `mongod` on the PATH.
    static let queryPrices = Benchmark(
        name: "query-prices",
        figures: {
            guard let python = PythonScript.interpreter(with: "pymongo") else {
                Console.printError("Skipped query-prices: \(PythonScript.missingLibraryMessage(for: "pymongo")).")
                return []
            }
            let setup = [
                Orders.insert, Orders.createIndexes([["parcel": 1], ["customer": 1, "placed": 1], ["status": 1]]),
            ]
            var bench = BenchSandbox(shards: 1)
            for command in setup { try bench.run(command) }
            try bench.call("load.start", Orders.load(Orders.priced, rate: 1))
            let prices = try bench.call("load.queries").array?.compactMap { $0.document?["cpuMs"]?.double } ?? []

            let file = FileManager.default.temporaryDirectory.appendingPathComponent("shardlab-bench-\(UUID()).json")
            let work = BSONValue.array([setup, Orders.priced].map { .array($0.map(BSONValue.document)) })
            try Data(ExtendedJSON.relaxed(work).utf8).write(to: file)
            defer { try? FileManager.default.removeItem(at: file) }
            let script = PythonScript(source: WireScript.servers + "\n" + Orders.script, arguments: [file.path])
            guard let lines = script.output(of: python, showsErrors: true)?.split(separator: "\n") else {
                throw PlainError("The query-prices benchmark failed. Its error is above.", kind: .bug)
            }
            let ratios = zip(prices, lines.dropFirst().compactMap { Double($0) }).map { $0 / $1 }
            guard let lowest = ratios.min(), let highest = ratios.max() else {
                Console.printError("Skipped query-prices: mongod is not on the PATH.")
                return []
            }
            let all = ratios.map { Figure.decimal($0) }.joined(separator: ", ")
            return [
                BenchResult(
                    name: "query-prices", value: highest / lowest, unit: "x", better: .lower, wanted: 2,
                    conditions: Conditions.with(
                        "largest error in the ratio of two prices; \(lines[0]); each price over its CPU time: \(all)"))
            ]
        })
}

private enum Orders {
    static var insert: BSONDocument {
        let documents = (0..<8_000).map { (number: Int32) -> BSONValue in
            let (placed, total) = (number * 7_919 % 8_000, number * 31 % 1_000)
            return [
                "_id": .int32(number), "customer": .int32(number % 400), "status": .int32(number % 4),
                "placed": .int32(placed), "parcel": .int32(number), "total": .int32(total),
            ]
        }
        return ["insert": "orders", "documents": .array(documents)]
    }

    static func createIndexes(_ keys: [BSONDocument]) -> BSONDocument {
        let indexes = keys.map { key -> BSONValue in ["key": .document(key), "name": .string(key.keys.joined())] }
        return ["createIndexes": "orders", "indexes": .array(indexes)]
    }

    static func load(_ queries: [BSONDocument], rate: Double) -> BSONValue {
        let named = queries.enumerated().map {
            $1.setting("name", .string("query \($0)")).setting("rate", .double(rate))
        }
        return ["namespace": "bench.orders", "queries": .array(named.map(BSONValue.document))]
    }

    static let priced: [BSONDocument] = [
        ["filter": ["_id": 5]], ["filter": ["parcel": 5]],
        ["filter": ["customer": 7], "sort": ["placed": -1], "limit": 10],
        ["filter": ["customer": 7], "sort": ["total": -1], "limit": 10],
        ["filter": ["status": 1], "limit": 100], ["filter": ["parcel": ["$lt": 400], "total": 31]],
        ["filter": ["status": 1, "total": 31]], ["filter": ["status": 1], "sort": ["total": 1], "limit": 20],
        ["filter": ["total": 31]], ["sort": ["total": 1], "limit": 20],
    ]

    /// Prints the server's name, and then its milliseconds of CPU time for each query.
    static let script = """
        import ctypes
        if not shutil.which("mongod"):
            sys.exit()
        with contextlib.ExitStack() as stack:
            setup, queries = json.load(stack.enter_context(open(sys.argv[1])))
            with socket.create_server(("127.0.0.1", 0)) as free:
                port = free.getsockname()[1]
            folder = stack.enter_context(tempfile.TemporaryDirectory(prefix="shardlab-bench-"))
            call = ["mongod", "--port", str(port), "--bind_ip", "127.0.0.1", "--nounixsocket", "--dbpath", folder]
            server, clock = spawn(stack, [], call, stdout=subprocess.DEVNULL), ctypes.c_int()
            ctypes.CDLL(None).clock_getcpuclockid(server.pid, ctypes.byref(clock))
            client = connect(stack, port)
            for command in setup:
                client.bench.command(command)
            def cost(query):
                began, count = time.clock_gettime(clock.value), 0
                while (used := time.clock_gettime(clock.value) - began) < 0.1:
                    client.bench.command({"find": "orders", **query})
                    count += 1
                return used / count * 1000
            print(build(client))
            for times in zip(*[[cost(query) for query in queries] for _ in range(5)]):
                print(statistics.median(times))
        """
}
