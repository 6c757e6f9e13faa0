import Classroom
import Testing

@Suite struct ClassDateTests {
    private let berlin = ClassDate(timeZone: "Europe/Berlin")

    @Test("Dates are shown in the class's time zone, or in UTC if that is unknown")
    func showing() {
        let seconds: Int64 = 1_798_758_300
        #expect(berlin.text(seconds) == "Fri 1 Jan 2027, 00:05")
        #expect(ClassDate(timeZone: "Asia/Kolkata").time(seconds) == "04:35")
        #expect(ClassDate(timeZone: "Mars/Olympus").fieldValue(seconds) == "2026-12-31T23:05")
    }

    @Test(
        "A field's value is read as it was written",
        arguments: [
            "2028-02-29T00:00", "2027-03-28T01:59", "2027-03-28T03:00", "2026-10-25T02:30", "2099-12-31T23:59",
        ],
        ["Europe/Berlin", "Pacific/Kiritimati", "America/St_Johns"])
    func roundTrip(value: String, zone: String) throws {
        let dates = ClassDate(timeZone: zone)
        #expect(try dates.fieldValue(dates.seconds(fieldValue: value)) == value)
    }

    @Test(arguments: ["", "2027-02-29T10:00", "2027-01-01T24:01", "0027-01-01T10:00", "٢٠٢٧-01-01T10:00"])
    func invalid(value: String) {
        #expect(throws: ClassDate.Problem.self) { try berlin.seconds(fieldValue: value) }
    }

    @Test("A skipped time is refused, and an ambiguous one means the later time")
    func daylightSaving() throws {
        #expect(throws: ClassDate.Problem.skipped(zone: "Europe/Berlin")) {
            try berlin.seconds(fieldValue: "2027-03-28T02:00")
        }
        let utc = ClassDate(timeZone: "UTC")
        #expect(try utc.fieldValue(berlin.seconds(fieldValue: "2026-10-25 02:30")) == "2026-10-25T01:30")
        let before = try berlin.seconds(fieldValue: "2027-03-27T02:30")
        #expect(berlin.fieldValue(berlin.adding(days: 1, to: before)) == "2027-03-28T03:30")
        #expect(berlin.fieldValue(berlin.adding(days: 2, to: before)) == "2027-03-29T02:30")
    }
}
