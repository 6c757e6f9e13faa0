import Classroom
import Foundation
import NIOCore
package import Storage

/// Where a server listens, and the addresses that it is known by. These decide who may use it.
package struct ServerAddress: Sendable {
    package static let loopback = "127.0.0.1"

    package let host: String
    package let publicURL: SiteURL?
    /// A server with another name is multi-user, even if it only listens on loopback.
    package let access: SiteAccess
    private let names: [HostName]

    /// - Parameter host: nil to listen on loopback.
    package init(host: String?, names: [HostName], publicURL: SiteURL?) {
        (self.host, self.names, self.publicURL) = (host ?? Self.loopback, names, publicURL)
        let known: [String] = names.map(\.host) + MachineNames.all + [self.host.lowercased()]
        access = host == nil && names.isEmpty && publicURL == nil ? .owner : .personalLinks(hostNames: Set(known))
    }

    /// Whether other machines can reach the server, directly or through a proxy.
    package var isPublic: Bool { !HostRule.isLoopback(host) || publicURL != nil || assumedProxy != nil }

    /// A learner's personal link to the server at a URL.
    package static func personalLink(token: String, at url: String) -> String {
        "\(url.hasSuffix("/") ? String(url.dropLast()) : url)/me/\(token)"
    }

    /// What to print once the server is listening. For a class, this stores the address and adds the printed links.
    package func greeting(port: Int, store: DataStore, drivers: String? = nil) -> [String] {
        let own = ownURLs(port: port)
        var storage: [String] = []
        if case .postgres = store.location { storage = ["Work is stored in \(store.name)"] }
        guard access != .owner else {
            let programs: [String] = drivers.map { ["Your programs can connect to the open lab at \($0)"] } ?? []
            return ["ShardLab is running at \(own[0])"] + programs + storage + ["Press Ctrl-C to stop."]
        }
        let proxy = publicURL ?? assumedProxy
        let urls: [SiteURL] = proxy.map { [$0] } ?? namedURLs(port: port) + own
        var lines: [String] = proxy == nil ? [] : ["Listening on \(own[0])"]
        let path = (try? Self.joinPath(in: store)) ?? "/"
        lines.append("Learners can join at \(urls.map { $0.absolute(path) }.joined(separator: " or "))")
        do {
            lines += try personalLinks(at: urls[0], store: store)
        } catch {
            lines.append("Cannot create the instructor's link. \(error)")
        }
        if publicURL == nil, proxy != nil { lines.append("If your proxy has another address, set --public-url.") }
        let warning = urls[0].isSecure ? "" : "Connections to this server are not encrypted. "
        return lines + storage + [warning + "Press Ctrl-C to stop."]
    }

    /// It has the join code, unless the server has several classes or needs none.
    private static func joinPath(in store: DataStore) throws -> String {
        let active = try ClassStore(store).classes().filter { $0.ended == nil }
        return active.count == 1 && active[0].admission == .code ? "\(JoinRoutes.path)/\(active[0].code)" : "/"
    }

    private func personalLinks(at url: SiteURL, store: DataStore) throws -> [String] {
        let clock = WallTime.now()
        func link(_ person: Person) throws -> String {
            Self.personalLink(token: try store.addServerLink(for: person.id, clock: clock), at: url.description)
        }
        try store.setServerAddress(url.description)
        let instructor = "Instructor: \(try link(ClassStore(store).setUp(clock: clock)))"
        guard let learner = try store.rememberedName() else { return [instructor] }
        let person = try store.addedPerson(learner: learner, clock: clock)
        return [instructor, "Personal link for \(person.name): \(try link(person))"]
    }

    private func ownURLs(port: Int) -> [SiteURL] {
        let hosts = host == "0.0.0.0" || host == "::" ? MachineNames.addresses : [host]
        return hosts.map { SiteURL(isSecure: false, authority: "\($0.contains(":") ? "[\($0)]" : $0):\(port)") }
    }

    private func namedURLs(port: Int) -> [SiteURL] {
        names.map { SiteURL(isSecure: false, authority: "\($0.host):\($0.port ?? port)") }
    }

    /// Others can only reach a server on loopback through a proxy, and that is usually there for TLS.
    private var assumedProxy: SiteURL? {
        guard HostRule.isLoopback(host), let name = names.first, !HostRule.isLoopback(name.host) else { return nil }
        return SiteURL((name.port == 80 ? "http://" : "https://") + name.host + (name.port.map { ":\($0)" } ?? ""))
    }
}

/// A host name with an optional port, such as `labs.example.org:8443`.
package struct HostName: Sendable {
    let host: String
    let port: Int?

    package init?(_ text: String) {
        let text = text.contains(":") && HostRule.isAddress("[\(text)]") ? "[\(text)]" : text.lowercased()
        guard !text.contains("/"), SiteURL("http://\(text)") != nil else { return nil }
        host = HostRule.host(in: text)
        port = Int(text.dropFirst(host.count + 1))
    }
}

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
