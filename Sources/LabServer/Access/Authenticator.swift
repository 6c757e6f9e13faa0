import Classroom
import HTTPTypes
import Hummingbird
import LabEngine
import Progress

/// A person who is signed in, with their classes.
struct Account: Sendable {
    let person: Person
    /// Oldest class first.
    var memberships: [Membership] = []
    /// The token of the personal link that this browser can show.
    var link: String?
}

/// Finds out whose request it is, and which classes they are in.
///
/// A single-user site takes the name that was entered at a terminal, or asks for it once. Other sites identify people by
/// the token of a session, which the browser stores in a cookie.
///
/// Its functions use untyped throws, because typed ones crash the optimiser of Swift 6.3 in their callers.
final class Authenticator: Sendable {
    /// How long it may take to notice a change that another process has made.
    static let cacheSeconds = 5
    /// A session in use is renewed at most this often, because that is a write.
    private static let renewalSeconds: Int64 = 24 * 60 * 60

    let isSingleUser: Bool
    let services: SiteServices
    let joinLimiter = JoinLimiter()
    /// By the cookie's token.
    private let accounts = ExpiringCache<String, Account>(lifetime: .seconds(cacheSeconds))
    private let schedules = ExpiringCache<LabClass, Schedule>(lifetime: .seconds(cacheSeconds))

    init(_ access: LabSite.Access, services: SiteServices) {
        isSingleUser = access == .owner
        self.services = services
    }

    /// Nil for a visitor who is not signed in.
    func account(of request: Request) async throws -> Account? {
        guard let token = isSingleUser ? "" : SessionCookie.token(in: request) else { return nil }
        return try await accounts.value(for: token) {
            try await services.query(for: token) { [isSingleUser] classes -> Account? in
                try isSingleUser ? Self.owner(in: classes.progress) : Self.account(token, in: classes)
            }
        }
    }

    /// The classes with their labs and deadlines, in the same order.
    func classes(_ memberships: [Membership]) async throws -> [ScheduledClass] {
        var classes: [ScheduledClass] = []
        for membership in memberships {
            let labClass = membership.labClass
            let schedule = try await schedules.value(for: labClass) {
                try await services.query { try $0.schedule(of: labClass) }
            }
            if let schedule { classes.append(ScheduledClass(membership: membership, schedule: schedule)) }
        }
        return classes
    }

    /// Runs a change to people, sessions or classes, which the next request must see.
    func change<Value: Sendable>(_ body: @escaping @Sendable (ClassStore) throws -> Value) async throws -> Value {
        defer { clearCache() }
        return try await services.query(body)
    }

    func clearCache() {
        accounts.removeAll()
        schedules.removeAll()
    }

    private static func account(_ token: String, in classes: ClassStore) throws -> Account? {
        let clock = PersistedSession.now()
        guard let session = try classes.progress.session(withCookie: token, clock: clock) else { return nil }
        if let expires = session.expires, expires + renewalSeconds < clock + ProgressStore.sessionSeconds {
            // A full disk must not keep anybody from reading their pages. The next request tries again.
            try? classes.progress.renewSession(token, clock: clock)
        }
        let person = session.person
        return Account(person: person, memberships: try classes.memberships(of: person), link: session.link)
    }

    private static func owner(in store: ProgressStore) throws -> Account? {
        guard let name = try store.rememberedName() else {
            return try store.person(learner: SessionIdentity.unnamed).map { Account(person: $0) }
        }
        let known = try store.person(learner: name)
        return Account(person: try known ?? store.addedPerson(learner: name, clock: PersistedSession.now()))
    }
}
