import Classroom
import HTTPTypes

/// Who may call which route. A route that is not listed is refused.
enum RouteTable {
    enum Audience: Sendable, Hashable {
        /// Includes visitors who are not signed in.
        case anyone
        /// Like `anyone`, but the handler does not need the visitor's identity.
        case anonymous
        case signedIn
        /// At least this role in the class that the path names.
        case member(Role)
        case administrator
    }

    struct Route: Sendable, Hashable {
        let method: HTTPRequest.Method
        let path: String
    }

    /// Each line has a method and a path. GET includes HEAD.
    private static let rows: [(Audience, String)] = [
        (
            .anonymous,
            """
            GET /files/:version
            GET /files/:version/:name
            GET /health
            GET /healthz
            GET /readyz
            GET /labs/:topic/:name/thumbnail.svg
            GET /lti/jwks
            POST /lti/launch
            POST /lti/deep-link
            GET /lti/login
            POST /lti/login
            GET /lti/register
            GET /preview
            POST /preview
            GET /preview/version
            """
        ),
        (
            .anyone,
            """
            GET /
            POST /name
            GET /me/:token
            POST /me/:token
            GET /join
            GET /join/:code
            POST /join/:code
            GET /sign-out
            POST /sign-out
            """
        ),
        (
            .signedIn,
            """
            GET /account
            POST /account
            POST /join
            GET /classes
            GET /courses/:id
            GET /courses/:id/images/:image
            GET /courses/:id/sheet
            GET /courses/:id/submissions
            GET /driver-port
            GET /labs/:topic/:name
            POST /labs/:topic/:name
            GET /labs/:topic/:name/assignment
            GET /labs/:topic/:name/complete
            GET /labs/:topic/:name/film
            GET /labs/:topic/:name/finish
            GET /labs/:topic/:name/help
            POST /labs/:topic/:name/help
            GET /labs/:topic/:name/images/:image
            GET /labs/:topic/:name/output
            GET /labs/:topic/:name/queue
            GET /labs/:topic/:name/scene.svg
            GET /labs/:topic/:name/submission
            GET /sandbox
            POST /sandbox
            GET /sandbox/complete
            GET /sandbox/film
            GET /sandbox/output
            GET /sandbox/queue
            """
        ),
        (
            .member(.assistant),
            """
            GET /classes/:class
            GET /classes/:class/view
            GET /classes/:class/projector
            POST /classes/:class/help/:request
            GET /classes/:class/people
            GET /classes/:class/people/:person
            GET /classes/:class/people/:person/grades/:topic/:name
            GET /classes/:class/people/:person/labs/:topic/:name
            GET /classes/:class/people/:person/labs/:topic/:name/film
            GET /classes/:class/people/:person/labs/:topic/:name/output
            GET /classes/:class/gradebook
            GET /classes/:class/questions/:topic/:name
            GET /classes/:class/questions/:topic/:name/:question
            POST /classes/:class/questions/:topic/:name/:question
            GET /classes/:class/uploads
            GET /classes/:class/uploads/progress
            GET /classes/:class/uploads/:upload
            GET /classes/:class/verify
            GET /classes/:class/verify/progress
            """
        ),
        (
            .member(.instructor),
            """
            GET /classes/:class/grades
            POST /classes/:class/grades
            GET /classes/:class/grades.csv
            GET /classes/:class/grades/people/:person
            POST /classes/:class/grades/roster
            POST /classes/:class/uploads
            POST /classes/:class/uploads/refused
            POST /classes/:class/uploads/learners
            POST /classes/:class/uploads/:upload
            GET /classes/:class/uploads/:upload/file
            POST /classes/:class/verify
            GET /classes/:class/answers/:topic/:name
            GET /classes/:class/export
            GET /classes/:class/extensions
            POST /classes/:class/extensions
            GET /classes/:class/labs
            POST /classes/:class/labs
            GET /classes/:class/labs/:topic/:name
            POST /classes/:class/labs/:topic/:name
            POST /classes/:class/packs
            GET /classes/:class/packs/:pack
            POST /classes/:class/packs/:pack
            GET /classes/:class/packs/:pack/file
            GET /classes/:class/packs/:pack/progress
            POST /classes/:class/people
            POST /classes/:class/people/:person
            GET /classes/:class/people/:person/export
            POST /classes/:class/people/:person/grades/:topic/:name
            GET /classes/:class/copy-rules
            POST /classes/:class/copy-rules
            GET /classes/:class/platform
            POST /classes/:class/platform
            GET /classes/:class/platform.json
            GET /classes/:class/regrade/:topic/:name
            POST /classes/:class/regrade/:topic/:name
            GET /classes/:class/regrade/:topic/:name/progress
            POST /classes/:class/roster
            GET /classes/:class/settings
            POST /classes/:class/settings
            """
        ),
        (
            .administrator,
            """
            POST /classes
            GET /metrics
            GET /platforms
            POST /platforms
            """
        ),
    ]

    static let audiences: [Route: Audience] = {
        var audiences: [Route: Audience] = [:]
        for (audience, lines) in rows {
            for words in lines.split(separator: "\n").map({ $0.split(separator: " ").map(String.init) }) {
                audiences[Route(method: words[0] == "POST" ? .post : .get, path: pattern(words[1]))] = audience
            }
        }
        return audiences
    }()

    /// `path` is a route's pattern, as the router states it.
    static func audience(_ method: HTTPRequest.Method, _ path: String) -> Audience? {
        audiences[Route(method: method == .head ? .get : method, path: path)]
    }

    /// Whether a form may be sent to a class that has ended. The person and settings forms are let through, and
    /// check each action themselves.
    static func worksAfterEnd(_ path: String) -> Bool {
        ["grades", "grades/roster", "people/:person", "settings"].contains {
            pattern("\(ClassAddress.route)/\($0)") == path
        }
    }

    /// The router writes a parameter as `{name}`.
    private static func pattern(_ path: String) -> String {
        "/" + path.split(separator: "/").map { $0.first == ":" ? "{\($0.dropFirst())}" : $0 }.joined(separator: "/")
    }
}
