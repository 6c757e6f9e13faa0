package import Classroom

/// Who may call a route.
package enum Audience: Sendable, Hashable {
    /// Includes visitors who are not signed in.
    case anyone
    /// Like `anyone`, but the handler does not need the visitor's identity.
    case anonymous
    case signedIn
    /// At least this role in the class that the path names.
    case member(Role)
    case administrator
    /// Only the server process, which calls the route on a worker.
    case server

    package static let assistant = Audience.member(.assistant)
    package static let instructor = Audience.member(.instructor)

    /// The members who see this tab on the pages of a class.
    package static func tab(_ tab: ClassFrame.Tab) -> Audience { .member(tab.role) }
}
