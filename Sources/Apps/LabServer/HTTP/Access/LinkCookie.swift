import Classroom
import Storage

/// Signs staff in while no session can be stored, so that they can still read the grades.
///
/// The cookie holds their personal link. It is accepted only while the store cannot be written, because signing out
/// everywhere would not revoke it.
enum LinkCookie {
    static let lifetimeSeconds: Int = 60 * 60
    /// Session tokens never contain a dot, so the two cannot be confused.
    private static let prefix: String = "link."

    static func matches(_ cookie: String) -> Bool { cookie.hasPrefix(prefix) }

    static func account(with cookie: String, in classes: ClassStore) throws -> Account? {
        let store: DataStore = classes.progress
        guard let person = try store.person(withLink: String(cookie.dropFirst(prefix.count))) else { return nil }
        let memberships: [Membership] = try classes.memberships(of: person)
        guard person.isAdministrator || memberships.contains(where: { $0.role > .learner }) else { return nil }
        guard store.wasDiskFull || (try? store.checkWritable(waits: false)) == nil else { return nil }
        return Account(person: person, memberships: memberships)
    }

    /// Starts a session if that is possible. Returns the value for the cookie.
    static func signIn(_ person: Person, link: String, in classes: ClassStore) throws -> String {
        do {
            return try classes.progress.startSession(for: person.id, clock: WallTime.now())
        } catch {
            guard try account(with: prefix + link, in: classes) != nil else { throw error }
            return prefix + link
        }
    }
}
