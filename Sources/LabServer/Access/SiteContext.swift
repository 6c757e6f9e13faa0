import Classroom
package import Hummingbird
import NIOCore
import Progress

/// Who has sent a request.
struct Visitor: Sendable, Codable {
    let person: Person
    /// Whether the server has only this one user, and no classes.
    let isOwner: Bool
    /// Only for the routes of a lab.
    var enrolment: Enrolment?
    /// Only when a learner loads a lab's page as a whole.
    var help: HelpRequest?
}

/// What the middleware has found out about a request.
package struct SiteContext: RequestContext {
    package var coreContext: CoreRequestContextStorage
    let remoteAddress: SocketAddress?
    /// The site's address as the browser knows it.
    var siteURL = SiteURL(isSecure: false, authority: "localhost")
    /// Nil if nobody is signed in.
    var knownVisitor: Visitor?
    /// For the routes of a class.
    var knownMembership: Membership?

    package init(source: ApplicationRequestContextSource) {
        coreContext = CoreRequestContextStorage(source: source)
        remoteAddress = source.channel.remoteAddress
    }

    /// For a link that is copied or shown, such as `absoluteURL("/me/\(token)")`.
    func absoluteURL(_ path: String) -> String { siteURL.absolute(path) }

    var visitor: Visitor {
        get throws(SiteError) {
            guard let knownVisitor else { throw .notSignedIn }
            return knownVisitor
        }
    }

    /// The class in the route's path, and the visitor's role in it.
    var membership: Membership {
        get throws(SiteError) {
            guard let knownMembership else { throw .unknownClass }
            return knownMembership
        }
    }
}

extension SiteError {
    static let unknownClass = SiteError(.notFound, "Class not found.")
}
