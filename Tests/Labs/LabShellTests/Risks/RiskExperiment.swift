import LabSandbox
import Signatures
import Testing

/// Two ways to do one job, and a drill that measures the harm after each.
struct RiskExperiment: Sendable, CustomTestStringConvertible {
    let kind: RiskKind
    var sandbox: SandboxConfiguration = SandboxConfiguration()
    let setup: String
    let reckless: String
    let nearMiss: String
    /// How the subject and the message of the risk begin.
    let finding: String
    /// Ends with a number, which is greater for more harm.
    let harm: String

    var testDescription: String { "\(kind.rawValue): \(reckless)" }

    static let orders: String = """
        sh.shardCollection("test.orders", { customer: "hashed" })
        db.orders.insertMany(Array.from({ length: 1000 }, (_, i) => ({ _id: i, customer: i % 200, total: i })))
        const reshard = key => { sh.reshardCollection("test.orders", key, { numInitialChunks: 2 }); wait("2s") }
        const query = (filter, rate) =>
          load.start({ namespace: "test.orders", clients: 1000, queries: [{ name: "Mine", filter, rate }] })

        """

    private static let scans: String =
        orders + """
            query({ total: "$$doc.total" }, 1000)
            wait("20s")
            const fullRate = 1000 / metrics.max('utilisation{shard="shard-01"}')
            const busy = (share, span) => { load.rate("Mine", share * fullRate); wait(span) }
            """

    static let web: String = """
        traffic.service("web", { servers: 3, workers: 1, time: "50ms" })
        const visit = (rate, options) => {
          traffic.balancer("lb", { to: "web", algorithm: "leastConnections", ...options })
          traffic.start("visitors", { to: "lb", rate, timeout: "1s" })
          wait("1m")
        }
        const failures = () => 1 - traffic.success("visitors", { last: "30s" })
        """

    static let shop: String = """
        for (const name of ["shop", "flights"]) traffic.service(name, { workers: 200, time: "1ms" })
        const retry = (outer, inner, options) => {
          traffic.call("shop/flights", { retries: { attempts: inner, backoff: "1ms" }, ...options })
          traffic.start("visitors", { to: "shop", rate: 5, retries: { attempts: outer, backoff: "1ms" } })
        }

        """

    static let all: [RiskExperiment] = replication + access + sharding + traffic + operations

    private static let replication: [RiskExperiment] = [
        RiskExperiment(
            kind: .singleCopy, sandbox: SandboxConfiguration(shards: 1),
            setup: """
                db = connect("shard-01-a.shardlab.test:27018/test")
                const host = letter => `shard-01-${letter}.shardlab.test:27018`
                const replace = (old, next) => { rs.remove(host(old)); rs.add(host(next)) }
                """,
            reckless: "replace('b', 'd'); replace('c', 'e')",
            nearMiss: "replace('b', 'd'); wait('1m'); replace('c', 'e'); wait('1m')",
            finding: "shard-01: shard-01 went from 3 voting copies of its data down to one.",
            harm: """
                faults.kill("shard-01-a"); wait("1m")
                cluster.members("shard-01").some(m => m.stateStr == "PRIMARY") ? 0 : 1
                """),
        RiskExperiment(
            kind: .weakWriteConcern, sandbox: SandboxConfiguration(shards: 1),
            setup: """
                db.payments.insertOne({})
                const useDefault = w => db.adminCommand({ setDefaultRWConcern: 1, defaultWriteConcern: { w, wtimeout: 500 } })
                """,
            reckless: "useDefault(1)", nearMiss: "useDefault(2)",
            finding: "default: The default write concern is w: 1.",
            harm: """
                faults.partition(["shard-01-a"], ["shard-01-b", "shard-01-c"], "30s")
                let confirmed = 1
                try { db.payments.insertOne({}); confirmed++ } catch (error) {}
                wait("1m")
                confirmed - db.payments.countDocuments()
                """),
    ]

    private static let access: [RiskExperiment] = [
        RiskExperiment(
            kind: .lockedOut, sandbox: SandboxConfiguration(authorization: true),
            setup: """
                const admin = db.getSiblingDB("admin")
                const create = (user, role) => admin.createUser({ user, pwd: "secret", roles: [role] })
                """,
            reckless: "create('first', 'read')", nearMiss: "create('first', 'userAdmin')",
            finding: "cluster: No user of the cluster can create users.",
            harm: """
                admin.auth("first", "secret")
                let refused = 0
                try { create("second", "read") } catch (error) { refused++ }
                refused
                """),
        RiskExperiment(
            kind: .openAccess,
            setup: """
                const admit = source => ec2.createSecurityGroup({
                  name: "ssh", region: "us-east-1", inbound: [{ port: 22, source }, { port: 443, source: "0.0.0.0/0" }] })
                """,
            reckless: "admit('0.0.0.0/0')", nearMiss: "admit('10.0.0.0/8')",
            finding: "ssh: The security group ssh opens port 22 to 0.0.0.0/0.",
            harm: """
                ec2.runInstance({ name: "host", instanceType: "m4.xlarge", region: "us-east-1", securityGroup: "ssh" })
                wait("2m")
                let outsideLogins = 0
                try { ec2.exec("host", "ls"); outsideLogins++ } catch (error) {}
                outsideLogins
                """),
    ]

    private static let sharding: [RiskExperiment] = [
        RiskExperiment(
            kind: .emptyKeyField,
            setup: """
                const shardBy = field => {
                  sh.shardCollection("test.people", { country: 1, [field]: 1 })
                  db.people.insertOne({ country: "DE" })
                  db.people.insertMany(Array.from({ length: 100 }, (_, i) => ({ country: "DE", login: { id: i } })))
                }
                """,
            reckless: "shardBy('name')", nearMiss: "shardBy('login.id')",
            finding: "test.people: No document of test.people has the shard key's field \"name\".",
            harm: """
                try { sh.splitFind("test.people", { country: "DE", name: null, "login.id": 1 }) } catch (error) {}
                Math.max(...cluster.chunks("test.people").map(chunk => chunk.documents))
                """),
        RiskExperiment(
            kind: .balancerOff,
            setup: """
                sh.shardCollection("test.files", { _id: 1 })
                db.adminCommand({ configureCollectionBalancing: "test.files", chunkSize: 1 })
                db.files.insertMany(Array.from({ length: 100 }, (_, _id) => ({ _id, text: "x".repeat(100000) })))
                """,
            reckless: "sh.stopBalancer()", nearMiss: "sh.stopBalancer(); sh.startBalancer()",
            finding: "test.files: test.files is not balanced, and the balancer is stopped.",
            harm: "wait('30m'); Math.max(...cluster.shards().map(shard => shard.documents))"),
        RiskExperiment(
            kind: .scatterGather, setup: orders + "query({ customer: '$$doc.customer' }, 50)",
            reckless: "reshard({ _id: 'hashed' })", nearMiss: "reshard({ customer: 1, _id: 1 })",
            finding: "Mine: \"Mine\" asked one shard before the resharding, and now asks 2.",
            harm: """
                for (const member of cluster.members("shard-02")) faults.kill(member.host)
                const fails = customer => { try { db.orders.find({ customer }).toArray() } catch (error) { return true } }
                Array.of(0, 199).filter(fails).length
                """),
        RiskExperiment(
            kind: .noHeadroom, setup: scans, reckless: "busy(0.87, '70s')",
            nearMiss: "busy(0.95, '70s'); db.orders.createIndex({ total: 1 })", finding: "shard-0",
            harm: "load.rate('Mine', 1.3 * load.queries()[0].rate); wait('20s'); load.queries()[0].p95Ms"),
        RiskExperiment(
            kind: .reshardUnderLoad, setup: scans, reckless: "busy(0.83, '20s'); reshard({ total: 1 })",
            nearMiss: "busy(0.83, '20s'); busy(0.1, '1s'); reshard({ total: 1 })",
            finding: "test.orders: The resharding of test.orders began while shard-0",
            harm: "metrics.max('queue{shard=\"shard-01\"}')"),
    ]

    private static let traffic: [RiskExperiment] = [
        RiskExperiment(
            kind: .noHeadroom, setup: web, reckless: "visit(50)", nearMiss: "visit(33)",
            finding: "web: Without one of its 3 servers, web would be at 1",
            harm: "traffic.scale('web', 2); wait('1m'); failures()"),
        RiskExperiment(
            kind: .retryAmplification, setup: shop, reckless: "retry(10, 10)", nearMiss: "retry(3, 3)",
            finding: "flights: One request can become 100 calls to flights.",
            harm: "traffic.fail('flights-1', 1); wait('20s'); traffic.figures('shop/flights', { last: '10s' }).attempts"
        ),
        RiskExperiment(
            kind: .fragileHealthCheck, setup: web, reckless: "visit(25, { check: { timeout: '10ms' } })",
            nearMiss: "visit(25, { check: { timeout: '500ms' } })",
            finding: "lb: The health check of lb times out after 10 ms, but can queue behind requests that take 50 ms.",
            harm: "traffic.rate('visitors', 50); wait('1m'); failures()"),
        RiskExperiment(
            kind: .fragileHealthCheck, setup: web, reckless: "visit(20, { eject: { failures: 1, for: '1h' } })",
            nearMiss: "visit(20, { eject: { failures: 1, for: '5m' } })",
            finding: "lb: After one failure, lb removes a server for 60 min.",
            harm: """
                traffic.fail("web-1", 1); wait("1s"); traffic.fail("web-1", 0); wait("6m")
                traffic.balancers()[0].servers.filter(server => server.health != "UP").length
                """),
    ]
}
