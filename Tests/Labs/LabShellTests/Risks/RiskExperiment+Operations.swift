import LabSandbox
import Signatures

/// The risks of operating a cluster or a service.
extension RiskExperiment {
    private static let set: String = """
        db.adminCommand({ setDefaultRWConcern: 1, defaultWriteConcern: { w: "majority" } })
        const host = letter => `shard-01-${letter}.shardlab.test:27018`
        db = connect(host("a") + "/test")
        const demote = index => { const conf = rs.conf(); conf.members[index].priority = 0; rs.reconfig(conf); wait("10s") }
        demote(2)
        """

    private static let failover: String = """
        faults.kill("shard-01-a"); wait("1m")
        db = connect("shard-01-b.shardlab.test:27018/test")
        let failed = 0
        try { db.items.insertOne({}, { writeConcern: { w: "majority", wtimeout: 1000 } }) } catch (error) { failed++ }
        failed
        """

    private static let indexed: String =
        orders + "db.orders.createIndex({ total: 1 }); query({ total: '$$doc.total' }, 50); wait('2s')"

    private static let scaled: String =
        web + "\n" + """
            const scale = (min, max, rate) => {
              scaler.create("auto", { target: "service/web", policy: "HPA", min, max, metrics: [{ name: "cpu", averageUtilization: 50 }] })
              visit(rate, { check: { timeout: "1s" } }); wait("6m")
            }
            """

    static let operations: [RiskExperiment] = [
        RiskExperiment(
            kind: .outage, sandbox: SandboxConfiguration(shards: 1),
            setup: """
                load.start({ namespace: "test.events", batch: 10, thinkTime: "1s" }); wait("5s")
                const stop = (...letters) => { letters.forEach(letter => faults.kill("shard-01-" + letter, "90s")); wait("2m") }
                """,
            reckless: "stop('a', 'b')", nearMiss: "stop('a')",
            finding: "shard-01: shard-01 had no primary for 104 s",
            harm: "load.failed"),
        RiskExperiment(
            kind: .noFailover, sandbox: SandboxConfiguration(shards: 1), setup: set,
            reckless: "demote(1)", nearMiss: "demote(2)",
            finding: "shard-01: If shard-01-a.shardlab.test failed",
            harm: failover),
        RiskExperiment(
            kind: .noFailover, sandbox: SandboxConfiguration(shards: 1), setup: set,
            reckless: "rs.remove(host('c')); wait('10s'); rs.addArb(host('d')); wait('1m')",
            nearMiss: "rs.remove(host('c')); wait('10s'); rs.add({ host: host('d'), priority: 0 }); wait('1m')",
            finding: "shard-01: If shard-01-a.shardlab.test failed",
            harm: failover),
        RiskExperiment(
            kind: .memberDown, sandbox: SandboxConfiguration(shards: 1), setup: set,
            reckless: "faults.kill('shard-01-c')", nearMiss: "faults.kill('shard-01-c', '10s')",
            finding: "shard-01-c.shardlab.test:27018: shard-01-c.shardlab.test:27018 of shard-01 is still down",
            harm: failover),
        RiskExperiment(
            kind: .forcedReconfig, sandbox: SandboxConfiguration(shards: 1, replicas: 5),
            setup: """
                db = connect("shard-01-d.shardlab.test:27018/test")
                const majority = ["shard-01-a", "shard-01-b", "shard-01-c"]
                const force = () => { const conf = rs.conf(); conf.members = conf.members.slice(3); rs.reconfig(conf, { force: true }) }
                """,
            reckless: "faults.partition(majority, ['shard-01-d', 'shard-01-e']); force()",
            nearMiss: "majority.forEach(name => faults.kill(name)); force()",
            finding: "shard-01: shard-01 was reconfigured with force",
            harm: """
                wait("1m")
                const isPrimary = letter => { try { return connect(`shard-01-${letter}.shardlab.test:27018/test`).hello().isWritablePrimary } catch (error) {} }
                Array.of("a", "b", "c", "d", "e").filter(isPrimary).length
                """),
        RiskExperiment(
            kind: .weakWriteConcern, sandbox: SandboxConfiguration(shards: 1),
            setup: """
                db.payments.insertOne({})
                faults.partition(["shard-01-a"], ["shard-01-b", "shard-01-c"], "30s")
                let confirmed = 1
                const pay = w => { try { db.payments.insertOne({}, { writeConcern: { w, wtimeout: 500 } }); confirmed++ } catch (error) {} }
                """,
            reckless: "pay(1)", nearMiss: "pay(2)",
            finding: "insert: The command insert ran with w: 1.",
            harm: "wait('1m'); confirmed - db.payments.countDocuments()"),
        RiskExperiment(
            kind: .weakWriteConcern, sandbox: SandboxConfiguration(shards: 1),
            setup: """
                db.payments.insertOne({})
                faults.partition(["shard-01-a"], ["shard-01-b", "shard-01-c"], "30s")
                let confirmed = 1
                const pay = w => {
                  const session = db.getMongo().startSession()
                  session.startTransaction({ writeConcern: { w, wtimeout: 500 } })
                  session.getDatabase("test").payments.insertOne({})
                  try { session.commitTransaction(); confirmed++ } catch (error) {}
                }
                """,
            reckless: "pay(1)", nearMiss: "pay(2)",
            finding: "commitTransaction: ",
            harm: "wait('1m'); confirmed - db.payments.countDocuments()"),
        RiskExperiment(
            kind: .droppedIndex, setup: indexed,
            reckless: "db.orders.dropIndex('total_1')",
            nearMiss: "db.orders.createIndex({ total: 1, _id: 1 }); db.orders.dropIndex('total_1')",
            finding: "total_1: Without the index total_1, \"Mine\" examined 1,000 keys",
            harm: "load.queries()[0].docsExamined"),
        RiskExperiment(
            kind: .droppedIndex, setup: indexed + "; db.orders.hideIndex('total_1')",
            reckless: "wait('2s')", nearMiss: "db.orders.unhideIndex('total_1')",
            finding: "total_1: Without",
            harm: "load.queries()[0].docsExamined"),
        RiskExperiment(
            kind: .risingKey, setup: orders + "query({ _id: '$$doc._id' }, 5)",
            reckless: "reshard({ total: 1 })", nearMiss: "reshard({ customer: 1, total: 1 })",
            finding: "test.orders: The shard key of test.orders sends",
            harm: """
                const before = cluster.chunks("test.orders")
                db.orders.insertMany(Array.from({ length: 200 }, (_, i) => ({ customer: i, total: 1000 + i })))
                Math.max(...cluster.chunks("test.orders").map((chunk, i) => chunk.documents - before[i].documents))
                """),
        RiskExperiment(
            kind: .diagnosticsOn, setup: indexed,
            reckless: "db.setProfilingLevel(0, { slowms: 0 })", nearMiss: "db.setProfilingLevel(0, { slowms: 20 })",
            finding: "router-1.shardlab.test:27017: router-1.shardlab.test:27017 still has slowms: 0.",
            harm: "wait('1m'); db.adminCommand({ getLog: 'global' }).log.length"),
        RiskExperiment(
            kind: .noTimeout,
            setup: """
                for (const name of ["shop", "reviews"]) traffic.service(name, { workers: 10, time: "20ms" })
                traffic.start("visitors", { to: "shop", rate: 5, timeout: "1s" })
                const call = timeout => traffic.call("shop/reviews", { optional: true, timeout })
                """,
            reckless: "call(null)", nearMiss: "call('500ms')",
            finding: "shop/reviews: shop/reviews can wait forever, but its clients give up after 1",
            harm: "traffic.slow('reviews-1', 1000); wait('20s'); 1 - traffic.success('visitors', { last: '10s' })"),
        RiskExperiment(
            kind: .noHealthCheck, setup: web,
            reckless: "visit(10)", nearMiss: "visit(10, { eject: { failures: 3 } })",
            finding: "lb: lb cannot tell which of its 3 servers work.",
            harm: "traffic.kill('web-1'); wait('1m'); failures()"),
        RiskExperiment(
            kind: .scalerAtLimit, setup: scaled,
            reckless: "scale(1, 10, 2)", nearMiss: "scale(2, 10, 2)",
            finding: "auto: The scaler auto may scale web down to 1.",
            harm: "traffic.kill('web-1'); wait('30s'); failures()"),
        RiskExperiment(
            kind: .scalerAtLimit, setup: scaled,
            reckless: "scale(2, 4, 45)", nearMiss: "scale(2, 20, 45)",
            finding: "auto: The scaler auto reached its maximum of 4.",
            harm: "traffic.rate('visitors', 85); wait('3m'); failures()"),
    ]
}
