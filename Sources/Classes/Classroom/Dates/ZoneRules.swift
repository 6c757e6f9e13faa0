package import Foundation
import SystemIO

/// A time zone's offsets from UTC.
///
/// Foundation's rules are compiled into the program and become outdated, so they are only used if the system has no
/// file for the zone.
package struct ZoneRules: Sendable {
    package let name: String
    /// Whether `init(named:)` finds these rules by their name.
    private var isNamed = true
    private var file: ZoneFile?
    private var rule: DaylightSavingRule?
    private var builtIn: TimeZone?

    private static let folder: String = EnvironmentVariable.timeZones.value ?? "/usr/share/zoneinfo"

    /// This machine's zone; nil if TZ is not valid. Foundation ignores or misreads most forms of that variable.
    package static let local: ZoneRules? = {
        guard let value = ProcessInfo.processInfo.environment["TZ"] else { return ZoneRules(.current) }
        return ZoneRules(variable: value)
    }()

    /// The zone of a new class. Other servers must understand it too, so a path or a POSIX rule gives UTC.
    static var localName: String { local.flatMap { $0.isNamed ? $0.name : nil } ?? "UTC" }

    /// Reads a value of TZ: a zone's name, the path of its file, or a POSIX rule such as `JST-9`.
    package init?(variable: String) {
        let text = String(variable.trimmingPrefix(":"))
        name = text.isEmpty ? "UTC" : text
        if name.hasPrefix("/") {
            file = FileManager.default.contents(atPath: name).flatMap { ZoneFile([UInt8]($0)) }
            isNamed = false
        } else if let found = ZoneFile(named: name, in: Self.folder) {
            file = found
        } else if let found = DaylightSavingRule(variable: name) {
            (rule, isNamed) = (found, false)
        } else {
            builtIn = TimeZone(identifier: name)
        }
        if file == nil, rule == nil, builtIn == nil { return nil }
    }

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
        file?.offset(at: seconds) ?? rule?.offset(at: seconds)
            ?? Int64(builtIn?.secondsFromGMT(for: Date(timeIntervalSince1970: Double(seconds))) ?? 0)
    }

    /// The instants at which clocks show this time, sorted: none if it is skipped, two if it is repeated.
    package func instants(atLocalTime wall: Int64) -> [Int64] {
        let offsets: Set<Int64> = [offset(at: wall - LocalTime.day), offset(at: wall + LocalTime.day)]
        return offsets.filter { offset(at: wall - $0) == $0 }.map { wall - $0 }.sorted()
    }
}
