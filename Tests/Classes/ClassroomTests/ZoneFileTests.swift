import Foundation
import TestSupport
import Testing

@testable import Classroom

/// The oracle is the C library, through `date`.
@Suite struct ZoneFileTests {
    private static let system = "/usr/share/zoneinfo"
    private static let zones = [
        "UTC", "Europe/Berlin", "America/Vancouver", "Africa/Casablanca", "Europe/Dublin", "Australia/Lord_Howe",
        "America/Nuuk", "America/Santiago", "Asia/Jerusalem", "Asia/Kolkata", "Pacific/Chatham", "Africa/Cairo",
    ]

    /// Every half hour of a year, and the second before it.
    private func times(in year: Int) -> [Int64] {
        let start = LocalTime.seconds(year: year, month: 1, day: 1)
        return stride(from: start, to: start + 366 * LocalTime.day, by: 1_800).flatMap { [$0 - 1, $0] }
    }

    private func expectSameOffsets(in zone: String, at times: [Int64], as offset: (Int64) -> Int64) throws {
        let input = times.map { "@\($0)\n" }.joined()
        let expected = try TestProcess.output(of: ["env", "TZ=\(zone)", "date", "-f", "-", "+%z"], input: input)
            .split(separator: "\n").compactMap { Int64($0) }.map { $0 / 100 * 3_600 + $0 % 100 * 60 }
        try #require(expected.count == times.count)
        #expect(zip(times, expected).first { offset($0.0) != $0.1 }?.0 == nil)
    }

    /// A file lists the clock changes until 2037 at most, and has a rule for later years.
    @Test(.enabled(if: FileManager.default.fileExists(atPath: system), "tzdata is not installed."), arguments: zones)
    func readsTheSystemsFiles(zone: String) throws {
        let file = try #require(ZoneFile(named: zone, in: Self.system))
        try expectSameOffsets(
            in: zone, at: sampled([2099], full: [2000, 2027, 2037, 2038, 2099]).flatMap(times), as: file.offset)
        let bytes = [UInt8](try Data(contentsOf: URL(filePath: "\(Self.system)/\(zone)")))
        #expect(stride(from: 0, to: bytes.count - 60, by: 37).allSatisfy { ZoneFile(Array(bytes[..<$0])) == nil })
    }

    @Test(arguments: ["<+0330>-3:30<+0430>,J79/24,J263/24", "AAA3BBB1,58/-1:30,300"])
    func readsRulesWithDaysOfTheYear(text: String) throws {
        try expectSameOffsets(in: text, at: times(in: 2028), as: #require(DaylightSavingRule(text)).offset)
    }

    @Test(arguments: ["", "Europe", "zone.tab", "leapseconds", "../zoneinfo/UTC", "Mars/Olympus"])
    func otherFilesAreNotZones(name: String) { #expect(ZoneFile(named: name, in: Self.system) == nil) }
}
