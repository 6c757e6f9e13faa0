import Foundation
import TestSupport
import Testing

@Suite struct TimeZoneTests {
    /// A zone file without transitions, for a place that is always seven hours behind UTC.
    private static var zoneFile: [UInt8] {
        let header = Array("TZif2".utf8) + [UInt8](repeating: 0, count: 31) + [0, 0, 0, 1, 0, 0, 0, 4]
        let block = header + [0xFF, 0xFF, 0x9D, 0x90, 0, 0] + Array("MST\0".utf8)
        return block + block + Array("\nMST7\n".utf8)
    }

    @Test("A deadline follows the system's rules for its time zone, or else the built-in ones")
    func systemRules() throws {
        let shardlab = try Shardlab()
        try shardlab.folder.write(Self.zoneFile, to: "zones/America/Vancouver")
        let work = Checkout.released.appending(path: "0.1.0/cam-overview.submission").path
        for (zone, expected) in [("America/Vancouver", "2027-01-16 01:00:00"), ("Asia/Tokyo", "2027-01-15 09:00:00")] {
            let result = try TestProcess.run(
                [Shardlab.binary.path, "verify", work, "--due", "2027-01-15 18:00 \(zone)"], in: shardlab.folder,
                environment: shardlab.environment.merging(["TZDIR": "zones"]) { $1 })
            #expect((result.output + result.error).contains(expected), "\(result)")
        }
    }
}
