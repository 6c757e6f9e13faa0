package import Classroom
import HTTPTypes
import Hummingbird
import LabEngine
import LabHosting
import Storage

/// A person who is signed in, with their classes.
package struct Account: Sendable {
    let person: Person
    /// Oldest class first.
    package var memberships: [Membership] = []
    /// The token of the personal link that this browser can show.
    var link: String?
}

/// Authenticates requests, and looks up the sender's classes.
///
/// A single-user site takes the name that was entered at a terminal, or asks for it once. Other sites identify people
/// by a session token, which the browser stores in a cookie.
///
/// Its functions use untyped throws, because typed ones crash the optimiser of Swift 6.3 in their callers.
package final class Authenticator: Sendable {
    private struct AccountKey: Hashable {
        let token: String
        let revision: Int32
    }

    private struct ScheduleKey: Hashable {
        let labClass: LabClass
        let revision: String
    }

    struct LockKey: Hashable {
        let lab: String
        let revision: Int32
    }

    private struct SittingKey: Hashable {
        let person: PersonID
        let lab: String
        let enrolment: Enrolment
    }

    /// A session in use is renewed at most this often, because that is a write.
    private static let renewalSeconds: Int64 = 24 * 60 * 60

    let isSingleUser: Bool
    package let services: SiteServices
    let joinLimiter: JoinLimiter
    let trustedProxies: [AddressRange]
    private let accounts = BoundedCache<AccountKey, Account>(lifetime: .seconds(5))
    private let schedules = BoundedCache<ScheduleKey, Schedule>(lifetime: .seconds(30))
    let locks = BoundedCache<LockKey, [ExamLock]>(lifetime: .seconds(5))
    private let sittings = BoundedCache<SittingKey, (revision: Int32, enrolment: Enrolment)>(lifetime: .seconds(30))

    package init(_ access: SiteAccess, services: SiteServices, trustedProxies: [AddressRange] = []) {
        isSingleUser = access == .owner
        (self.services, self.trustedProxies) = (services, trustedProxies)
        joinLimiter = JoinLimiter(services.host.store)
    }

    /// Nil for a visitor who is not signed in. A change through any server applies at once.
    func account(of request: Request, _ context: SiteContext) async throws -> Account? {
        guard let token = isSingleUser ? "" : SessionCookie.token(in: request, context) else { return nil }
        let key: AccountKey? = services.host.store.revision.map { AccountKey(token: token, revision: $0) }
        if let key, let account = accounts.value(for: key) { return account }
        let account: Account? = try await services.query(for: token) { [isSingleUser] classes -> Account? in
            try isSingleUser ? Self.owner(in: classes.progress) : Self.account(token, in: classes)
        }
        // Unknown tokens must not fill the cache.
        if let key, let account { accounts.insert(account, for: key) }
        return account
    }

    /// The account's classes with their labs and deadlines, oldest first.
    func classes(of account: Account, where isIncluded: (Membership) -> Bool = { _ in true }) async throws
        -> [ScheduledClass]
    {
        var classes: [ScheduledClass] = []
        for membership in account.memberships.filter(isIncluded) {
            let schedule = try await schedule(of: membership.labClass, revision: membership.scheduleRevision)
            classes.append(ScheduledClass(membership: membership, schedule: schedule, person: account.person.id))
        }
        return classes
    }

    func schedule(of labClass: LabClass, revision: String) async throws -> Schedule {
        try await schedules.value(for: ScheduleKey(labClass: labClass, revision: revision)) {
            try await services.query { try $0.schedule(of: labClass) }
        }
    }

    /// Adds the attempts that the person has started. Once none is left, only an exclusive write can change them.
    func withAttempts(_ enrolment: Enrolment, of person: Person, lab: String) async throws -> Enrolment {
        let key = SittingKey(person: person.id, lab: lab, enrolment: enrolment)
        let revision: Int32? = services.host.store.revision
        if let known = sittings.value(for: key), known.revision == revision { return known.enrolment }
        let loaded: Enrolment = try await services.query(for: person.learner) { classes in
            var loaded: Enrolment = enrolment
            try loaded.loadAttempts(of: person, lab: lab, in: classes.progress)
            return loaded
        }
        if let revision, !loaded.hasAttemptsLeft { sittings.insert((revision, loaded), for: key) }
        return loaded
    }

    private static func account(_ token: String, in classes: ClassStore) throws -> Account? {
        if LinkCookie.matches(token) { return try LinkCookie.account(with: token, in: classes) }
        let clock = WallTime.now()
        guard let session = try classes.progress.session(withCookie: token, clock: clock) else { return nil }
        if session.expires + renewalSeconds < clock + DataStore.sessionSeconds {
            // A full disk must not keep anybody from reading their pages. The next request tries again.
            try? classes.progress.renewSession(token, clock: clock)
        }
        let person = session.person
        return Account(person: person, memberships: try classes.memberships(of: person), link: session.link)
    }

    private static func owner(in store: DataStore) throws -> Account? {
        guard let name = try store.rememberedName() else {
            return try store.person(learner: SessionIdentity.unnamed).map { Account(person: $0) }
        }
        let known = try store.person(learner: name)
        return Account(person: try known ?? store.addedPerson(learner: name, clock: WallTime.now()))
    }
}

/// How a site authenticates requests.
package enum SiteAccess: Sendable, Equatable {
    /// There is no sign-in, so only direct requests from the user who has started the server are answered.
    case owner
    /// Learners join with a name and sign in with their personal link. The names are those that the server is
    /// known by, besides its IP addresses.
    case personalLinks(hostNames: Set<String>)
}
