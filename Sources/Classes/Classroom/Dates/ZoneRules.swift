package import Foundation
import SystemIO

/// A time zone's offsets from UTC.
///
/// Foundation's rules are compiled into the program and become outdated, so they are only used if the system has no
/// file for the zone.
package struct ZoneRules: Sendable {
    package let name: String
    private let file: ZoneFile?
    private let builtIn: TimeZone?

    private static let folder: String = EnvironmentVariable.timeZones.value ?? "/usr/share/zoneinfo"

    /// For a name such as `Europe/Berlin`; nil if it is unknown.
    package init?(named name: String) {
        (self.name, file) = (name, ZoneFile(named: name, in: Self.folder))
        builtIn = file == nil ? TimeZone(identifier: name) : nil
        if file == nil, builtIn == nil { return nil }
    }

    package init(_ zone: TimeZone) {
        (name, file, builtIn) = (zone.identifier, ZoneFile(named: zone.identifier, in: Self.folder), zone)
    }

    /// In seconds east of UTC.
    package func offset(at seconds: Int64) -> Int64 {
        file?.offset(at: seconds)
            ?? Int64(builtIn?.secondsFromGMT(for: Date(timeIntervalSince1970: Double(seconds))) ?? 0)
    }

    /// The instants at which clocks show this time, sorted: none if it is skipped, two if it is repeated.
    package func instants(atWallClock wall: Int64) -> [Int64] {
        let offsets: Set<Int64> = [offset(at: wall - WallClock.day), offset(at: wall + WallClock.day)]
        return offsets.filter { offset(at: wall - $0) == $0 }.map { wall - $0 }.sorted()
    }
}
