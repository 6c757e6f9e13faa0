/// The same workload in a Python library, measured if Python can import that library.
struct PythonPeer {
    let library: String
    let work: String
    /// Prints the figure and the library's version.
    let script: String

    /// Nil where the library is missing, or the script fails.
    func measured() -> BenchResult.Peer? {
        guard let python: String = PythonScript.interpreter(with: library),
            let output: String = PythonScript(source: script).output(of: python, showsErrors: false)
        else { return nil }
        let words = output.split(whereSeparator: \.isWhitespace)
        guard words.count >= 2, let value = Double(words[0]) else { return nil }
        return BenchResult.Peer(name: "\(library) \(words[1...].joined(separator: " ")), \(work)", value: value)
    }

    var absence: String { PythonScript.missingLibraryMessage(for: library) }

    /// "32 times SimPy", or why there is no comparison.
    func comparison(of rate: Double, with simpy: BenchResult.Peer?) -> String {
        simpy.map { "\(BenchTable.figure(rate / $0.value)) times SimPy" } ?? absence
    }
}

extension PythonPeer {
    /// An M/M/1 queue at a load of 0.9: a process for the source, one for each customer, and one resource, as SimPy's
    /// documentation models a bank.
    static let simpyQueue = PythonPeer(
        library: "simpy", work: "customers of the same queue",
        script: """
            import random, time, simpy
            customers = 200000
            random.seed(1)
            served = 0
            def customer(env, server):
                global served
                with server.request() as turn:
                    yield turn
                    yield env.timeout(random.expovariate(1000.0))
                served += 1
            def source(env, server):
                for _ in range(customers):
                    yield env.timeout(random.expovariate(900.0))
                    env.process(customer(env, server))
            env = simpy.Environment()
            server = simpy.Resource(env, 1)
            env.process(source(env, server))
            start = time.perf_counter()
            env.run()
            print(served / (time.perf_counter() - start), simpy.__version__)
            """)

    /// The hold model with 10,000 processes, each of which waits for one timeout after the other.
    static let simpyTimeouts = PythonPeer(
        library: "simpy", work: "timeouts of 10,000 processes",
        script: """
            import random, time, simpy
            random.seed(1)
            count = 0
            def process(env):
                global count
                while True:
                    yield env.timeout(random.random())
                    count += 1
            env = simpy.Environment()
            for _ in range(10000):
                env.process(process(env))
            env.run(until=1)
            count = 0
            start = time.perf_counter()
            env.run(until=51)
            print(count / (time.perf_counter() - start), simpy.__version__)
            """)

    /// Documents of the same fields in batches of 1,000, with an index on the key.
    static let mongomockInserts = PythonPeer(
        library: "mongomock", work: "insert_many in batches of 1,000",
        script: """
            import random, time, mongomock
            random.seed(1)
            collection = mongomock.MongoClient().shop.docs
            collection.create_index("key")
            batches = [[{"key": random.random(), "pad": "x" * 100} for _ in range(1000)] for _ in range(30)]
            start = time.perf_counter()
            for batch in batches:
                collection.insert_many(batch)
            print(30000 / (time.perf_counter() - start), mongomock.__version__)
            """)
}
