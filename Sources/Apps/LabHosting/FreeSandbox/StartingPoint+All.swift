extension StartingPoint {
    package static let all = [
        shards, index, replicas, hosts, balancers, services, ring, scalers, regions, pools, transactions, cloud,
    ]

    /// The default starting point of the free sandbox.
    package static let shards = StartingPoint(
        name: "shards", title: "Shards", sandbox: "{ shards: 2, replicas: 3, tier: M40, region: EU_WEST_2 }",
        setup: """
            db.getSiblingDB("config").settings.updateOne({ _id: "chunksize" }, { $set: { value: 16 } }, { upsert: true })
            sh.shardCollection("shop.orders", { key: 1 })
            load.start({ namespace: "shop.orders", batch: 100000, thinkTime: "5s" })
            wait("15m")
            """,
        text: """
            Orders keep arriving at two shards. Add a third one, and watch the balancer fill it.

            ```shell
            sh.addShard("shard-03")
            wait("15m")
            ```

            Then stop the balancer, or take the new shard away again. Click a part of the scene for more commands, \
            or type `help`.
            """)

    private static let index = StartingPoint(
        name: "index", title: "Indexes",
        setup: """
            db.orders.insertMany(Array.from({ length: 500 }, (_, i) =>
              ({ _id: i, city: ["Bern", "Oslo", "Rome"][i % 3], total: i * 37 % 200 })))
            load.start({ namespace: "shop.orders", queries: [
              { name: "Largest orders", rate: 100, filter: { city: "Oslo" }, sort: { total: -1 }, limit: 5 }] })
            """,
        text: """
            A query reads all 500 orders to return five. Give it an index.

            ```shell
            db.orders.createIndex({ city: 1 })
            ```

            Which index also avoids the sort? Run a `find` of your own, and the scene draws that instead.
            """)

    private static let replicas = StartingPoint(
        name: "replicas", title: "Replica set",
        setup: """
            regions.probe({ name: "app", from: "us-east-1", collection: "shop.orders", writes: 2, duration: "1h" })
            wait("10s")
            """,
        text: """
            An application writes to three members. Cut one of them off for a minute, and watch the others react.

            ```shell
            faults.isolate("shard-01-a", "1m")
            wait("90s")
            ```

            What happens if two of the three fail? Click a member to kill it, or a link to cut it.
            """)

    private static let hosts = StartingPoint(
        name: "hosts", title: "Empty hosts", scene: "shards",
        sandbox: "{ hosts: [db-1, db-2, db-3], settle: 15s }", setup: "",
        text: """
            Nothing runs on these three simulated hosts yet. Start a server on each, and make them a replica set.

            ```shell
            for h in db-1 db-2 db-3; do
              ssh $h mkdir -p /data/db
              ssh $h mongod --replSet rs0 --bind_ip_all &
            done
            mongosh --host db-1
            rs.initiate({ _id: "rs0", members: [1, 2, 3].map(n => ({ _id: n, host: "db-" + n })) })
            ```

            Then try `ssh db-1 pkill -9 mongod`. `help hosts` lists the other programs, such as `mongos` and `docker`.
            """)

    private static let balancers = StartingPoint(
        name: "balancers", title: "Load balancer",
        setup: """
            traffic.service("web", { servers: 4, workers: 2, time: "100ms" })
            traffic.balancer("lb", { to: "web", algorithm: "roundRobin" })
            traffic.start("visitors", { to: "lb", rate: 50, timeout: "2s" })
            wait("1m")
            """,
        text: """
            A load balancer sends visitors to four servers in turn. Slow one of them down.

            ```shell
            traffic.slow("web-2", 10)
            wait("1m")
            ```

            Does another algorithm cope better? Click the balancer to choose one, then let time pass.
            """)

    private static let services = StartingPoint(
        name: "services", title: "Service map",
        setup: """
            traffic.service("shop", { servers: 4, workers: 50, time: "5ms" })
            traffic.service("prices", { workers: 4, time: "20ms" })
            traffic.service("orders", { workers: 4, time: "25ms" })
            traffic.service("mail", { workers: 8, time: "50ms" })
            traffic.call("shop/prices", { timeout: "1s" })
            traffic.cache("shop/prices", { size: 500, ttl: "1m" })
            traffic.call("shop/orders", { timeout: "500ms", retries: 2 })
            traffic.call("shop/mail", { mode: "async" })
            traffic.start("visitors", { to: "shop", rate: 100, timeout: "3s", keys: { count: 2000 } })
            wait("1m")
            """,
        text: """
            A shop looks up prices through a cache, places orders and queues mail. Slow down the orders for ten seconds.

            ```shell
            traffic.slow("orders-1", 10)
            wait("10s")
            traffic.slow("orders-1", 1)
            wait("1m")
            ```

            Why does it not recover? Click the figures of a call to give it a retry budget or a circuit breaker, \
            then let time pass.
            """)

    private static let ring = StartingPoint(
        name: "ring", title: "Hash ring",
        setup: """
            for (let i = 1; i <= 4; i++) { nodes.add("n" + i) }
            rebalancer.configure({ strategy: "CONSISTENT_HASHING", virtualNodes: 16, partitions: 600 })
            rebalancer.insert({ keys: 20000, bytes: 100000 })
            """,
        text: """
            Four nodes share a ring of keys. Add a fifth, and see which keys move.

            ```shell
            nodes.add("n5")
            rebalancer.run()
            wait("5m")
            ```

            Then give each node more points on the ring, or kill a node. Click a part of the scene for the commands.
            """)

    private static let scalers = StartingPoint(
        name: "scalers", title: "Autoscaler",
        setup: """
            traffic.service("api", { servers: 3, workers: 4, time: "200ms", startup: "20s", requests: { cpu: 4 } })
            traffic.balancer("lb", { to: "api", algorithm: "leastConnections" })
            traffic.start("visitors", { to: "lb", rate: 30, timeout: "3s" })
            scaler.create("hpa", { target: "service/api", policy: "HPA", min: 2, max: 10, \
            metrics: [{ name: "cpu", averageUtilization: 70 }] })
            wait("5m")
            """,
        text: """
            A scaler adds servers when their CPUs are busy. Send a rush of visitors, and let it pass.

            ```shell
            traffic.start("rush", { to: "lb", rate: 80, timeout: "3s" })
            wait("5m")
            traffic.stop("rush")
            wait("10m")
            ```

            Can you make it fail fewer requests, or waste less? Start with `help("scaler.configure")`.
            """)

    private static let regions = StartingPoint(
        name: "regions", title: "Regions",
        sandbox:
            "{ shards: 1, replicas: 3, tier: M10, region: US_EAST_1, regions: [us-east1, us-west1, europe-west1] }",
        setup: """
            regions.store({ name: "cart", regions: ["us-east1", "us-west1", "europe-west1"], policy: "lastWriterWins" })
            regions.put("cart", "us-east1", "basket", ["tea"])
            wait("1s")
            """,
        text: """
            Three regions each accept writes to a shopping cart. Change it in two of them at once.

            ```shell
            regions.put("cart", "us-east1", "basket", ["tea", "milk"])
            regions.put("cart", "europe-west1", "basket", ["tea", "bread"])
            wait("2s")
            ```

            Which write survives if one clock is wrong? `help("regions")` lists what else you can try.
            """)

    private static let pools = StartingPoint(
        name: "pools", title: "Pools",
        setup: """
            pools.create("app", { replicaSet: "shard-01", maxPoolSize: 15, waitQueueTimeoutMS: 1000 })
            """,
        text: """
            An application has 15 connections to its database. Let short requests compete with slow reports.

            ```shell
            pools.run({ name: "users", pool: "app", clients: 100, thinkTime: "1s", readWork: "2ms", duration: "30s" })
            wait("10s")
            pools.run({ name: "reports", pool: "app", clients: 20, slow: { share: 1, takes: "2s" }, duration: "20s" })
            wait("15s")
            ```

            Would a larger pool help, or a second one? Click the pool to change it.
            """)

    private static let transactions = StartingPoint(
        name: "transactions", title: "Transactions",
        sandbox: "{ shards: 2, replicas: 3, tier: M10, region: EU_WEST_2 }",
        setup: """
            sh.shardCollection("shop.accounts", { _id: 1 })
            sh.splitAt("shop.accounts", { _id: 100 })
            sh.moveChunk("shop.accounts", { _id: 1 }, "shard-01")
            sh.moveChunk("shop.accounts", { _id: 100 }, "shard-02")
            db.accounts.insertMany([{ _id: 1, owner: "Ada", balance: 500 }, { _id: 101, owner: "Ben", balance: 500 }])
            """,
        text: """
            Ada's account and Ben's are on different shards. Move money between them in one transaction.

            ```shell
            const session = db.getMongo().startSession()
            session.startTransaction()
            session.getDatabase("shop").accounts.updateOne({ _id: 1 }, { $inc: { balance: -50 } })
            session.getDatabase("shop").accounts.updateOne({ _id: 101 }, { $inc: { balance: 50 } })
            session.commitTransaction()
            ```

            What does `db.accounts.find()` show before the commit? What if a shard fails in between?
            """)

    private static let cloud = StartingPoint(
        name: "cloud", title: "Cloud setup", sandbox: "{ shards: 0, replicas: 3, tier: M40, region: EU_WEST_2 }",
        setup: """
            ec2.createSecurityGroup({ name: "firewall", region: "eu-west-2" })
            atlas.createProject({ name: "shop" })
            """,
        text: """
            You have an empty project and a closed firewall. Start a host and a cluster.

            ```shell
            ec2.runInstance({ name: "app-host", instanceType: "m4.xlarge", region: "eu-west-2", securityGroup: "firewall" })
            atlas.createCluster({ project: "shop", name: "orders", instanceSize: "M40", numShards: 2 })
            wait("15m")
            ```

            Can you reach the host, and can the host reach the cluster? Click a closed gate to open it.
            """)
}
