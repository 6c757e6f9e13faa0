/// The client of the wire benchmark. It starts both clusters on loopback, does the same work on each, and prints JSON.
enum WireScript {
    /// Starting servers and connecting to them, which other scripts need too.
    static let servers: String = #"""
        import concurrent.futures, contextlib, json, re, shutil, signal, socket, statistics, subprocess, sys, tempfile, time
        import pymongo

        for number in signal.SIGTERM, signal.SIGHUP:
            signal.signal(number, lambda *_: sys.exit(1))

        def spawn(stack, processes, call, **options):
            processes.append(stack.enter_context(subprocess.Popen(call, stdin=subprocess.DEVNULL, **options)))
            stack.callback(processes[-1].kill)
            return processes[-1]

        def wait_until(condition):
            deadline = time.monotonic() + 120
            while not condition():
                if time.monotonic() > deadline:
                    sys.exit("A MongoDB server did not start within two minutes.")
                time.sleep(0.01)

        def connect(stack, port):
            def listens():
                with socket.socket() as probe:
                    return probe.connect_ex(("127.0.0.1", port)) == 0
            wait_until(listens)
            return stack.enter_context(pymongo.MongoClient("127.0.0.1", port, directConnection=True))

        def build(client):
            info = client.server_info()
            return f"MongoDB {info['version']}" + (", debug build" if info.get("debug") else "")
        """#

    static let source: String = #"""
        \#(servers)

        def start_sandbox(stack, processes):
            call = [sys.argv[1], "sandbox", "--port", "0", "--shards", "2", "--json"]
            ready = json.loads(spawn(stack, processes, call, stdout=subprocess.PIPE).stdout.readline())
            return stack.enter_context(pymongo.MongoClient(ready["uri"]))

        def start_real(stack, processes):
            with contextlib.ExitStack() as held:
                sockets = [held.enter_context(socket.create_server(("127.0.0.1", 0))) for _ in range(4)]
                router, *ports = [one.getsockname()[1] for one in sockets]
            sets = dict(zip(["config", "a", "b"], ports))
            def server(program, port, *options):
                call = [program, "--port", str(port), "--bind_ip", "127.0.0.1", "--nounixsocket", *options]
                spawn(stack, processes, call, stdout=subprocess.DEVNULL)
            def initiate(name):
                admin = connect(stack, sets[name]).admin
                members = [{"_id": 0, "host": f"127.0.0.1:{sets[name]}"}]
                admin.command("replSetInitiate", {"_id": name, "configsvr": name == "config", "members": members})
                wait_until(lambda: admin.command("hello")["isWritablePrimary"])
            for name, port in sets.items():
                folder = stack.enter_context(tempfile.TemporaryDirectory(prefix="shardlab-bench-"))
                role = "--configsvr" if name == "config" else "--shardsvr"
                server("mongod", port, role, "--replSet", name, "--dbpath", folder, "--wiredTigerCacheSizeGB", "0.25")
            with concurrent.futures.ThreadPoolExecutor() as pool:
                list(pool.map(initiate, sets))
            server("mongos", router, "--configdb", f"config/127.0.0.1:{sets['config']}")
            client = connect(stack, router)
            for name in "ab":
                client.admin.command("addShard", f"{name}/127.0.0.1:{sets[name]}")
            return client

        def memory(process):
            with open(f"/proc/{process.pid}/smaps_rollup") as file:
                return int(re.search(r"\nPss:\s+(\d+)", file.read())[1]) * 1024

        def cpu_time(process):
            # This is the clock id that clock_getcpuclockid(3) returns, which Python lacks.
            return time.clock_gettime(~process.pid << 3 | 2)

        def rate(processes, operation, calls, size=1):
            rounds, server = [], sum(map(cpu_time, processes))
            for first in range(0, 5 * calls, calls):
                wall, cpu = time.perf_counter(), time.process_time()
                for number in range(first, first + calls):
                    operation(number)
                rounds.append((time.perf_counter() - wall, time.process_time() - cpu))
            wall, cpu = sorted(rounds)[2]
            server = (sum(map(cpu_time, processes)) - server) / (5 * calls)
            return {"perSecond": calls * size / wall, "clientLimit": calls * size / cpu, "serverSeconds": server}

        def rates(client, processes):
            client.admin.command("shardCollection", "bench.items", key={"key": "hashed"})
            items = client.bench.items
            batches = [[{"key": 1000 * batch + n, "pad": "x" * 100} for n in range(1000)] for batch in range(50)]
            def find(number):
                assert items.find_one({"key": number * 7919 % 50000})
            def update(number):
                assert items.update_one({"key": number * 7919 % 50000}, {"$inc": {"count": 1}}).modified_count == 1
            return {
                "insert_many": rate(processes, lambda number: items.insert_many(batches[number]), 10, 1000),
                "find_one": rate(processes, find, 1000),
                "update_one": rate(processes, update, 500),
            }

        def restore(client):
            client.admin.command("shardlab", "save")
            times = []
            for number in range(51):
                client.bench.items.delete_one({"key": number})
                began = time.perf_counter()
                client.admin.command("shardlab", "restore")
                times.append(time.perf_counter() - began)
            assert client.bench.items.count_documents({}) == 50000
            return statistics.median(times)

        def measure(name, start, extra, afterwards):
            with contextlib.ExitStack() as stack:
                processes, began = [], time.perf_counter()
                client = start(stack, processes)
                client.bench.first.insert_one({})
                starts.setdefault(name, []).append(time.perf_counter() - began)
                if len(starts[name]) == RUNS:
                    size = sum(map(memory, processes))
                    figures[name] = {"start": statistics.median(starts[name]), "memory": size}
                    figures[name]["rates"] = rates(client, processes)
                    figures[extra] = afterwards(client)

        RUNS = 3
        figures, starts = {"pymongo": pymongo.version}, {}
        for _ in range(RUNS):
            measure("sandbox", start_sandbox, "restore", restore)
            if shutil.which("mongod") and shutil.which("mongos"):
                measure("real", start_real, "realName", build)
        print(json.dumps(figures))
        """#
}
