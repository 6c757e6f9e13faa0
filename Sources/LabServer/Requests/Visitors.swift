import Foundation
import HTTPTypes
import Hummingbird
import LabEngine
import LabHosting
import Progress
import Synchronization

/// Tells whose request it is.
///
/// The owner's site takes the name that was given at a terminal, or asks for it once. Other sites know learners by the secret
/// of their personal link, which the browser keeps as a cookie.
///
/// Its functions throw `SiteError`. They don't say so, because the optimiser of Swift 6.3 crashes on callers then.
final class Visitors: Sendable {
    private let admission: SiteConfiguration.Admission
    private let host: LabHost
    private struct Known {
        let name: String
        let since = ContinuousClock.now
    }

    /// Learners by token, as far as they were asked for; the owner has none.
    private let known = Mutex<[String: Known]>([:])

    /// Secrets that are remembered; beyond it they are looked up again.
    private static let mostKnown = 10_000
    /// How long a learner may be known here who was renamed or forgotten at a terminal.
    private static let patience = Duration.seconds(5)

    init(_ admission: SiteConfiguration.Admission, host: LabHost) {
        self.admission = admission
        self.host = host
    }

    /// Nil for somebody who has not given a name yet.
    func learner(of request: Request) async throws -> String? {
        switch admission {
        case .owner: return try await owner()
        case .links:
            guard let token = Self.token(in: request) else { return nil }
            return try await learner(withToken: token)
        }
    }

    func learner(withToken token: String) async throws -> String? {
        if let name = remembered(token) { return name }
        let name = try await stored { store throws(ProgressError) in try store.learner(withToken: token) }
        if let name { remember(name, token) }
        return name
    }

    /// Takes the name of a new learner; returns the cookie that brings the learner back.
    func join(_ text: String, of request: Request) async throws -> String? {
        guard let name = LearnerName.normalized(text) else {
            throw SiteError(.badRequest, "A name has 1 to \(LearnerName.maxLength) characters.")
        }
        switch admission {
        case .owner:
            let name = try await stored { store throws(ProgressError) -> String in
                let known = try store.knownName(name)
                try store.remember(name: known)
                return known
            }
            remember(name, "")
            return nil
        case .links:
            let clock = Int64(Date().timeIntervalSince1970)
            let token = try await stored { store throws(ProgressError) in try store.join(name, clock: clock) }
            guard let token else {
                throw SiteError(
                    .conflict,
                    "\(name) is taken. If that is you, open your personal link; your instructor can tell it to you. Otherwise add your last name."
                )
            }
            remember(name, token)
            return Self.cookie(token, for: request)
        }
    }

    private func owner() async throws -> String? {
        if let name = remembered("") { return name }
        let name = try await stored { store throws(ProgressError) -> String? in
            if let name = try store.rememberedName() { return name }
            return try store.learners().contains { $0.id == SessionIdentity.unnamed } ? SessionIdentity.unnamed : nil
        }
        if let name { remember(name, "") }
        return name
    }

    private func remembered(_ token: String) -> String? {
        known.withLock { $0[token] }.flatMap { ContinuousClock.now - $0.since < Self.patience ? $0.name : nil }
    }

    private func remember(_ name: String, _ token: String) {
        known.withLock { known in
            if known.count >= Self.mostKnown { known = [:] }
            known[token] = Known(name: name)
        }
    }

    private func stored<T: Sendable>(
        _ body: @escaping @Sendable (ProgressStore) throws(ProgressError) -> T
    ) async throws -> T {
        let store = host.store
        let result = await host.pool.run(for: "") { Result { () throws(ProgressError) in try body(store) } }
        do {
            return try result.get()
        } catch {
            throw SiteError(.serviceUnavailable, error.description)
        }
    }

    // MARK: Cookies

    /// By which the learner of a request comes back in any browser; nil where nobody needs it.
    func personalLink(of request: Request) -> PersonalLink? {
        guard case .links = admission, let token = Self.token(in: request) else { return nil }
        return PersonalLink(host: request.head.authority ?? "", path: "/me/\(token)")
    }

    /// Browsers give a cookie to all ports of a host, so its name has the port.
    private static func cookieName(for request: Request) -> String {
        let port = request.head.authority?.split(separator: ":").last.flatMap { Int($0) } ?? 80
        return "shardlab-\(port)"
    }

    static func cookie(_ token: String, for request: Request) -> String {
        "\(cookieName(for: request))=\(token); Path=/; Max-Age=31536000; HttpOnly; SameSite=Lax"
    }

    private static func token(in request: Request) -> String? {
        let name = cookieName(for: request) + "="
        for header in request.headers[values: .cookie] {
            for part in header.split(separator: ";") {
                let cookie = part.trimmingCharacters(in: .whitespaces)
                if cookie.hasPrefix(name) { return String(cookie.dropFirst(name.count)) }
            }
        }
        return nil
    }
}
