import CloudPlatform
import LabSandbox
import LabShell
import Testing

@Suite struct RaceTests {
    private var bench: Bench = Bench()

    private static let passed: String = "Alone: passed. Two at once: passed. Crash: passed."

    init() {
        _ = bench.run(
            """
            db.accounts.insertOne({ _id: 1, n: 0 }); db.createCollection("users"); db.createCollection("receipts")
            const balance = () => db.accounts.findOne().n
            const once = () => db.users.countDocuments() < 2 || "Stored twice."
            const atomically = f => db.getMongo().startSession().withTransaction(s => f(s.getDatabase("test")))
            const add = db => db.accounts.updateOne({ _id: 1 }, { $set: { n: db.accounts.findOne().n + 1 } })
            const pay = db => { if (!db.receipts.findOne()) { add(db); db.receipts.insertOne({ _id: 1 }) } }
            const steps = kind => kind.history.map(s => [s.request, s.action, s.reply].join(" ").trim()).join("; ")
            """)
    }

    @Test(arguments: ["missing()", "try { missing() } catch (error) { throw error }"])
    mutating func callingWhatIsNoFunctionIsABugEvenAfterACommand(_ call: String) {
        _ = bench.run("const missing = 1")
        let output = bench.run("testRace({ a: balance, b: () => { balance(); \(call) }, always: once }).summary")
        #expect(output.contains("TypeError: 1 is not a function."), "\(output)")
    }

    @Test mutating func findsCheckThenInsertWithItsLinesAndDocuments() {
        _ = bench.run("function signUp(_id) {\n  if (db.users.findOne()) return\n  db.users.insertOne({ _id })\n}")
        _ = bench.run("const result = testRace({ a: () => signUp(1), b: () => signUp(2), always: once })")
        #expect(bench.run("result.summary") == "Alone: passed. Two at once: failed. Crash: passed.")
        let history = bench.run(
            "result.concurrent.history.map(s => s.request + s.line + ':' + s.changes.map(c => c.after._id)).join(' ')")
        #expect(history == "A2: B2: B3:2 A3:1")
        #expect(bench.run("print(result.problem, db.users.countDocuments())") == "Stored twice. 0")
    }

    @Test mutating func aRequestThatThrowsHasNotFailed() {
        let text = bench.run("const a = () => db.users.insertOne({ _id: 1 }); testRace({ a, b: a, always: once })")
        #expect(text == Self.passed)
    }

    @Test(arguments: [
        ("add(db)", "Lost."), ("db.accounts.updateOne({}, { $inc: { n: 1 } })", "null"), ("atomically(add)", "null"),
    ])
    mutating func findsALostUpdate(request: String, problem: String) {
        let text = bench.run(
            """
            const a = () => \(request)
            print(testRace({ a, b: a, kinds: ["concurrent"], atEnd: ({ b }) => balance() == (b ? 2 : 1) || "Lost." }).problem)
            """)
        #expect(text == problem)
    }

    @Test(arguments: [
        ("pay(db)", "Paid 2"), ("atomically(add)", "Paid 2"), ("atomically(pay)", "null"),
    ])
    mutating func findsARetryThatPaysTwice(request: String, problem: String) {
        let text = bench.run(
            "print(testRace({ a: () => \(request), atEnd: () => balance() == 1 || 'Paid ' + balance() }).crash.problem)"
        )
        #expect(text == problem)
    }

    @Test mutating func aSharedSessionDoesNotHideARace() {
        let text = bench.run(
            """
            const session = db.getMongo().startSession()
            const { users } = session.getDatabase("test")
            const a = () => session.withTransaction(() => users.findOne() ?? users.insertOne({}))
            testRace({ a, b: a, always: once }).concurrent.problem
            """)
        #expect(text == "Stored twice.")
    }

    @Test mutating func aWaitForATransactionIsOneStep() {
        let text = bench.run(
            """
            const a = () => atomically(db => db.accounts.updateOne({}, { $inc: { n: 1 } }))
            const began = Date.now()
            steps(testRace({ a, b: a, stall: 0, atEnd: () => Date.now() - began < 60000 }).concurrent)
            """)
        #expect(text.contains("B accounts.updateOne write conflict for"))
        #expect(text.split(separator: ";").count == 7, "\(text)")
    }

    @Test mutating func aLaterRequestAppearsOnlyIfItFails() {
        let text = bench.run(
            """
            const later = [{ run: () => db.users.findOne() }, { run: () => db.users.insertOne({}) }]
            const result = testRace({ a: () => db.users.insertOne({}), always: once, later })
            print(result.summary, steps(result.alone))
            """)
        #expect(text == "Alone: failed. Crash: not tested. A users.insertOne inserted 1; C users.insertOne inserted 1")
    }

    @Test(arguments: ["while (balance() == 1) sleep(100)", "if (balance() == 1) while (true) sleep(1)"])
    mutating func namesTheRequestThatKeepsWaiting(wait: String) {
        let text = bench.run(
            """
            const a = () => { \(wait); for (const n of [1, 0]) db.accounts.updateOne({}, { $set: { n } }) }
            const { concurrent, crash } = testRace({ a, b: a, always: once })
            print(concurrent.problem, crash.problem, steps(concurrent))
            """)
        #expect(text.hasPrefix("Request B kept waiting while A was paused, and never finished. Request A kept waiting"))
        #expect(text.hasSuffix("changed 1; B accounts.findOne found 1; B keeps waiting"))
    }

    @Test mutating func namesAWriteOutsideItsTransaction() {
        let hint = { (request: String) in "print(testRace({ a: () => \(request), atEnd: () => balance() == 1 }).hint)" }
        #expect(bench.run(hint("atomically(() => pay(db))")).hasPrefix("The write to accounts in line 5 is outside"))
        #expect(bench.run(hint("{ atomically(add); add(db) }")) == "undefined")
        let result = bench.shell.run("atomically(() => { add(db); throw 1 })", on: &bench.sandbox)
        #expect(result.error?.hint?.hasPrefix("The write to accounts is outside") == true)
    }

    @Test(arguments: [
        ("{ always: once }", "a must be a function"), ("{ a: balance }", "needs always or atEnd"),
        ("{ a: balance, allways: once }", "no option allways"), ("{ a: balance, kinds: ['x'] }", "kinds must be"),
        ("{ a: balance, always: once }, 5", "must be a document"), ("{ a: () => nobody, always: once }", "not defined"),
        ("{ a: () => { try { add(db) } catch (e) {} }, always: () => nobody }", "not defined"),
        ("{ a: () => { while (true) try { balance() } catch (e) {} }, always: once }", "at most 50 commands"),
        ("{ a: () => testRace({ a: balance, always: once }), always: once }", "not available here"),
        ("{ a: () => { try { add(db) } catch (e) {} }, b: () => nobody(), always: once }", "not defined"),
        ("{ a: balance, always: function f() { return testRace({ a: balance, always: f }) } }", "infinite recursion"),
    ])
    mutating func errorsAreReported(arguments: String, message: String) {
        let text = bench.run("testRace(\(arguments))")
        #expect(text.contains(message))
    }
}
