import Classroom
import Dispatch
import Foundation
import Grading
import LTI
import Storage
import StoreTestSupport
import Synchronization
import SystemIO
import TestSupport
import Testing

@Suite("Scores survive outages and refusals, and stay in order")
struct DeliveryTests {
    typealias Platform = SimulatedPlatform

    @Test(arguments: [nil, 500, 503])
    func anOutageLosesNothing(status: Int?) throws {
        let course = try PlatformCourse()
        let people: [Person] = try ["ada", "bo"].map { try course.launch($0) }
        course.platform.setFault { _, _ in
            try status.map { Platform.reply($0) } ?? { throw LTIError("Cannot reach it.") }()
        }
        for tick in 0..<120 {
            if tick % 40 == 0 { for person in people { try course.solve(as: person) } }
            try course.run(after: 30)
        }
        try course.run(after: 7 * 86_400)
        #expect(course.platform.requests.count < 300)
        #expect(try course.report.outage != nil && course.log.count <= 6)
        let figures: PassbackMetrics = try course.classes.passbackMetrics(now: course.platform.now)
        #expect(figures.waiting == 2 && figures.oldestWaitingSeconds > 7 * 86_400 && figures.unavailablePlatforms == 1)
        course.platform.setFault(nil)
        try course.run(after: 60)
        #expect(["ada", "bo"].map { course.platform.percent(of: $0) } == [75, 75])
        #expect(try course.report.outage == nil && course.platform.scores.count == 2)
    }

    @Test(arguments: [(429, "600"), (403, "600"), (503, "Mon, 28 Sep 2026 08:10:05 GMT")])
    func retryAfterIsObeyed(status: Int, value: String) throws {
        let course = try PlatformCourse()
        try course.solve(as: course.launch("ada"))
        course.platform.setFault { $0.isScore ? Platform.reply(status, .null, [("retry-after", value)]) : $1() }
        try course.run()
        course.platform.setFault(nil)
        let count: Int = course.platform.requests.count
        try course.run(after: 599)
        #expect(course.platform.requests.count == count)
        try course.run(after: 1)
        #expect(course.platform.percent(of: "ada") == 25)
    }

    @Test(arguments: [
        (422, "This assignment is still unpublished", ScoreState.refused, "The assignment is not published."),
        (422, "User not found in course or is not a student", .refused, "This person is not a student"),
        (
            400, "a\n\u{202E}b " + String(repeating: "c", count: 999), .refused,
            "The platform refused the request (HTTP 400: a b c"
        ),
        (500, "", .waiting, ""),
    ])
    func oneLearnersFailureDoesNotBlockOthers(status: Int, text: String, state: ScoreState, reason: String) throws {
        let course = try PlatformCourse()
        course.platform.setFault {
            $0.json["userId"] == "ada" ? Platform.reply(status, ["message": .string(text)]) : $1()
        }
        for name in ["ada", "bo"] {
            try course.solve(as: course.launch(name))
            try course.run(after: 0)
        }
        #expect(course.platform.percent(of: "bo") == 25)
        #expect(try course.report.count(state) == 1)
        if state == .refused {
            let problem: String = try #require(try course.report.unsent.first?.problem)
            #expect(problem.hasPrefix(reason) && problem.count < 320)
        }
        course.platform.setFault(nil)
        try course.classes.sendAgain(in: course.id, now: course.platform.now)
        try course.run(after: 0)
        #expect(course.platform.percent(of: "ada") == 25)
        #expect(try course.log == [state, .sent, .sent])
    }

    @Test func aLockedColumnIsNotAnOutage() throws {
        let course = try PlatformCourse(.moodle)
        course.platform.setFault { $0.isScore ? Platform.reply(500) : $1() }
        for number in 1...10 { try course.solve(as: course.launch("u\(number)")) }
        for _ in 1...36 {
            try course.run(after: 10)
            try #require(try course.report.outage == nil)
        }
        #expect(try course.report.count(.refused) == 10 && course.platform.scores.count == 50)
        #expect(try course.report.unsent.first?.problem?.contains("is locked") == true)
        course.platform.setFault(nil)
        try course.run(after: 300)
        #expect(try course.report.count(.sent) == 10)
    }

    @Test(arguments: Platform.Product.allCases)
    func aScoreThatArrivedDespiteATimeoutIsRecognised(on product: Platform.Product) throws {
        let course = try PlatformCourse(product)
        let ada: Person = try course.launch("ada")
        for points in 1...3 {
            try course.solve(as: ada)
            course.platform.setFault { request, handle in
                let response: HTTPClient.Response = handle()
                if request.isScore { throw LTIError("Timeout was reached.") }
                return response
            }
            try course.run(after: 60)
            course.platform.setFault(nil)
            // The second time, a newer score is queued before the retry.
            if points == 2 { continue }
            try course.run(after: 60)
            #expect(try course.report.count(.sent) == 1)
            #expect(course.platform.percent(of: "ada") == Double(points) * 25)
        }
        #expect(course.platform.state.withLock { $0.grades["0 ada"]?.submissions ?? 0 } <= 1)
    }

    @Test(arguments: Platform.Product.allCases)
    func aLateRequestDoesNotReplaceANewerScore(on product: Platform.Product) throws {
        let course = try PlatformCourse(product)
        let ada: Person = try course.launch("ada")
        try course.solve(as: ada)
        try course.jobs.run(.regrade)
        let stalled: PassbackJobs = course.server(transport: { url, headers, body in
            if url.contains("/scores") {
                try course.solve(as: ada)
                try course.run(after: 0)
            }
            return try course.platform.send(url, headers, body)
        })
        try stalled.run(.sendScores(platform: course.platformID))
        try course.run(after: 60)
        #expect(course.platform.percent(of: "ada") == 50)
        #expect(try course.report.count(.sent) == 1)
    }

    @Test(arguments: Platform.Product.allCases, [true, false])
    func aRestoredBackupDoesNotReplaceANewerScore(on product: Platform.Product, canRead: Bool) throws {
        let live = try PlatformCourse(product)
        if !canRead { live.platform.state.withLock { _ = $0.scopes.remove(.results) } }
        let backup = try PlatformCourse(on: live.platform)
        try backup.solve(as: backup.launch("ada"))
        try backup.jobs.run(.regrade)
        let ada: Person = try live.launch("ada")
        for _ in 1...2 {
            try live.solve(as: ada)
            try live.run()
        }
        for _ in 1...3 { try backup.run(after: 60) }
        #expect(live.platform.percent(of: "ada") == 50)
        #expect(try backup.report.count(.kept) == 1)
    }

    @Test(arguments: [Platform.Product.canvas, .openEdX])
    func aGradeEnteredOnThePlatformStaysUntilTheInstructorReplacesIt(on product: Platform.Product) throws {
        let course = try PlatformCourse(product)
        let ada: Person = try course.launch("ada")
        try course.solve(as: ada)
        try course.run()
        course.platform.enter(90, for: "ada")
        try course.solve(as: ada)
        try course.run()
        try course.classes.sendAgain(in: course.id, now: course.platform.now)
        try course.run()
        #expect(course.platform.percent(of: "ada") == 90)
        let kept: QueuedScore = try #require(try course.report.unsent.first)
        #expect(kept.problem == "The platform has 90 of 100, which was entered there or is newer.")
        try course.classes.replaceKeptGrades(in: course.id, only: (kept.lineItem, ada.id), now: course.platform.now)
        try course.run()
        #expect(course.platform.percent(of: "ada") == 50)
    }

    @Test(arguments: [(20, "shows 20 of 100."), (nil, "shows no grade.")] as [(Double?, String)])
    func aScoreThatAnOverrideHidesIsNotReportedAsSent(override: Double?, text: String) throws {
        let course = try PlatformCourse(.moodle)
        let ada: Person = try course.launch("ada")
        course.platform.enter(override, for: "ada")
        try course.solve(as: ada)
        try course.run()
        try course.classes.replaceKeptGrades(in: course.id, only: nil, now: course.platform.now)
        try course.run()
        #expect(try course.report.count(.sent) == 0 && course.report.unsent.first?.problem?.contains(text) == true)
        course.platform.state.withLock { $0.overrides = [:] }
        try course.classes.sendAgain(in: course.id, now: course.platform.now)
        try course.run()
        #expect(try course.report.count(.sent) == 1 && course.platform.percent(of: "ada") == 25)
    }

    @Test func aMultiplierIsNotTakenForAManualGrade() throws {
        let course = try PlatformCourse(.moodle)
        let ada: Person = try course.launch("ada")
        course.platform.state.withLock { $0.multiplier = 0.8 }
        for _ in 1...3 {
            try course.solve(as: ada)
            try course.run()
            try course.classes.sendAgain(in: course.id, now: course.platform.now)
            try course.run()
        }
        #expect(try course.log == [.sent, .sent, .sent] && course.platform.percent(of: "ada") == 60)
        let entry = try course.classes.scoreLog(of: course.id, before: nil, limit: 1).first
        #expect(entry?.problem == "The platform shows it as 60 of 100.")
        course.platform.enter(10, for: "ada")
        try course.solve(as: ada)
        try course.run()
        #expect(try course.report.count(.kept) == 1 && course.platform.percent(of: "ada") == 10)
    }

    @Test func aGradeEnteredBeforeTheReadBackIsKept() throws {
        let course = try PlatformCourse()
        let ada: Person = try course.launch("ada")
        course.platform.setFault { [platform = course.platform] request, handle in
            defer { if request.isScore { platform.enter(90, for: "ada") } }
            return handle()
        }
        for _ in 1...2 {
            try course.solve(as: ada)
            try course.run()
        }
        #expect(try course.report.count(.kept) == 1 && course.platform.scores.count == 1)
    }

    @Test(arguments: [Platform.Product.canvas, .moodle])
    func throttlingOnlyDelaysTheReadBack(on product: Platform.Product) throws {
        let course = try PlatformCourse(product)
        course.platform.state.withLock { $0.multiplier = product == .moodle ? 0.8 : 1 }
        let people: [Person] = try (1...8).map { try course.launch("u\($0)") }
        course.platform.setFault { [platform = course.platform] in
            platform.requests.count > 10 ? Platform.reply(429) : $1()
        }
        for _ in 1...2 {
            for person in people { try course.solve(as: person) }
            for _ in 1...12 {
                course.platform.state.withLock { $0.requests = [] }
                try course.run(after: 60)
            }
            #expect(try course.report.count(.sent) == 8)
        }
    }

    @Test func aWholeColumnIsNotReadBackForEachLearner() throws {
        let course = try PlatformCourse(.openEdX)
        let people: [Person] = try (1...20).map { try course.launch("u\($0)") }
        for _ in 1...2 {
            course.platform.state.withLock { $0.requests = [] }
            for person in people { try course.solve(as: person) }
            try course.run()
        }
        #expect(try course.report.count(.sent) == 20)
        #expect(course.platform.requests.count { $0.url.contains("/results") } <= 8)
    }

    @Test(arguments: Platform.Product.allCases)
    func aPlatformWithALaterTimestampStillGetsTheScore(on product: Platform.Product) throws {
        let course = try PlatformCourse(product)
        let ada: Person = try course.launch("ada")
        try course.solve(as: ada)
        try course.run()
        course.platform.state.withLock { $0.grades["0 ada"]?.timestamp += 100 }
        try course.solve(as: ada)
        for _ in 1...4 { try course.run(after: 60) }
        #expect(course.platform.percent(of: "ada") == 50)
    }

    @Test func canvasGetsTheScoreWithoutAnAttemptLeftAndAfterAReset() throws {
        let course = try PlatformCourse()
        course.platform.state.withLock { $0.attemptLimit = 0 }
        try course.solve(as: course.launch("ada"))
        try course.run()
        #expect(course.platform.percent(of: "ada") == 25)
        course.platform.state.withLock { $0.grades = [:] }
        try course.classes.sendAgain(in: course.id, now: course.platform.now)
        try course.run()
        #expect(course.platform.percent(of: "ada") == 25)
    }

    @Test func aHangingPlatformDelaysNoOtherAndTwoServersSendOnce() async throws {
        let hanging = try PlatformCourse()
        let other = try PlatformCourse(
            on: Platform(.moodle, origin: "https://other.example"), store: hanging.classes.progress)
        let gate = DispatchGroup()
        gate.enter()
        hanging.platform.setFault { _, handle in
            _ = gate.wait(timeout: .now() + .seconds(testTimeoutSeconds))
            return handle()
        }
        let servers = (1...2).map { _ in
            hanging.server(transport: {
                try ($0.contains("other.example") ? other : hanging).platform.send($0, $1, $2)
            })
        }
        let runners = servers.map { _ in JobRunner(store: hanging.classes.progress) { _, _ in } }
        try hanging.solve(as: hanging.launch("ada"))
        try other.solve(as: other.launch("bo"))
        for (server, runner) in zip(servers, runners) { runner.poll(for: "passback", every: 1, due: server.dueJobs) }
        defer { for runner in runners { runner.stop() } }
        for (course, subject) in [(other, "bo"), (hanging, "ada")] {
            try await eventually("the score of \(subject)") { try course.report.count(.sent) > 0 }
            #expect(course.platform.percent(of: subject) == 25 && course.platform.scores.count == 1)
            if course === other { gate.leave() }
        }
    }
}
