import Foundation
import NIOCore

/// Names and addresses by which others reach this machine.
enum MachineNames {
    /// In lower case.
    static var all: [String] {
        let name = ProcessInfo.processInfo.hostName.lowercased()
        let short = String(name.prefix { $0 != "." })
        return [name, short, "\(short).local"]
    }

    /// IPv4 addresses of the interfaces, without the loopback ones unless there is no other.
    static var addresses: [String] {
        let devices = (try? System.enumerateDevices()) ?? []
        let found = devices.compactMap(\.address).filter { $0.protocol == .inet }.compactMap(\.ipAddress)
            .filter { !$0.hasPrefix("127.") }
        return found.isEmpty ? ["127.0.0.1"] : found
    }
}
