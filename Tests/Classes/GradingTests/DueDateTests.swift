import Classroom
import Grading
import Testing

@Suite("Deadlines are read as people and platforms write them")
struct DueDateTests {
    private static let midnight: Int64 = 1_790_812_800

    private func minutes(_ text: String) throws -> Int64 {
        (try DueDate(text, local: ZoneRules(named: "Europe/Berlin")).seconds - Self.midnight) / 60
    }

    @Test("Twelve-hour times, fractions of a second and time zones")
    func forms() throws {
        let expected: [String: Int64] = [
            "2026-10-01 11:59 PM": 1_319, "2026-10-01 11:59\u{202F}p.m. UTC": 1_439, "2026-10-01 12am Z": 0,
            "2026-10-01, 12:30PM +02:00": 630, "2026-10-01T18:00:00.000Z": 1_080, "2026-10-01T18:00": 960,
            "2026/10/1 18:00 UTC+2": 960, "2026-10-01 24:00Z": 1_440, "2026-10-01 -01:00": 1_499,
            "2026-10-01 6:00 America/New_York": 600, "2026-10-01": 1_319,
        ]
        for (text, value) in expected { #expect(try minutes(text) == value, "\(text)") }
    }

    @Test("Handles a clock change at midnight")
    func endOfDay() throws {
        #expect(try minutes("2026-03-28 America/Nuuk") == minutes("2026-03-28 22:59:59 -02:00"))
        #expect(try minutes("2026-04-04 America/Santiago") == minutes("2026-04-04 -04:00"))
        #expect(try minutes("2026-09-05 24:00 America/Santiago") == minutes("2026-09-06 00:00 -04:00"))
    }

    @Test("A time that occurs twice is the later one, as in a class")
    func repeatedHour() throws {
        #expect(try minutes("2026-10-25 02:30 Europe/Berlin") == minutes("2026-10-25 02:30 +01:00"))
    }

    @Test("Reads TZ as the C library does")
    func zoneVariable() throws {
        let minutesEast: [String: Int64] = [
            ":Europe/Berlin": 120, "JST-9": 540, "UTC+3": -180, "<+0530>-5:30": 330, "": 0, "AAA5BBB": -240,
            "CET-1CEST,M3.5.0,M10.5.0/3": 120, ":/usr/share/zoneinfo/Asia/Tokyo": 540,
        ]
        for (value, offset) in minutesEast {
            let date = try DueDate("2026-10-01 00:00", local: ZoneRules(variable: value))
            #expect(date.seconds == Self.midnight - offset * 60, "\(value)")
        }
        let unknown = ZoneRules(variable: "Mars/Olympus")
        #expect(failure { try DueDate("2026-10-01", local: unknown) }.hasSuffix("TZ is not valid."))
        #expect(try DueDate("2026-10-01 00:00Z", local: unknown).seconds == Self.midnight)
    }

    @Test("A refusal names its cause")
    func refused() {
        let causes = [
            "01/10/2026": "is not a date that starts with the year", "2026-02-30": "is not a valid date",
            "2026-10-01 13:00 PM": "has an invalid time", "2026-10-01 18.00": "has an invalid time",
            "2026-10-01 18:60": "has an invalid time", "2026-10-01 18:00 Mars/Olympus": "has an unknown time zone",
            "2025-01-15 18:00 CEST": "has an unknown time zone", "2026-03-29 02:30": "does not exist in Europe/Berlin",
        ]
        for (text, cause) in causes { #expect(failure { try minutes(text) }.contains(cause), "\(text)") }
    }

    @Test("Labs have their own deadlines, and an extension only adds time")
    func byLabAndLearner() throws {
        let deadlines = try Deadlines(
            due: ["2026-10-01 00:00Z", "t/more=2026-10-08 00:00Z"],
            extensions: ["bo chen=2026-10-03 00:00Z", "Al Roy=t/more=2026-10-10 00:00Z"])
        let days = ["Ann", "Bo Chen", "Al Roy"].map { name in
            ["t/base", "t/more"].map { lab in
                deadlines.deadline(of: lab, for: name).map { ($0 - Self.midnight) / 86_400 }
            }
        }
        #expect(days == [[0, 7], [2, 7], [0, 9]])
    }

    @Test("A date for a misspelled learner or lab is pointed out")
    func unused() throws {
        let room = try Classroom()
        try room.play("Bo")
        try room.submit("Bo")
        let deadlines = try Deadlines(due: ["t/bsae=2026-10-01"], extensions: ["Boo=2026-10-02"])
        #expect(
            try VerifiedBatch(room.verify(), rules: VerifyRules(deadlines: deadlines)).remarks.last?.hasSuffix(
                ": t/bsae; Boo.") == true)
    }
}
