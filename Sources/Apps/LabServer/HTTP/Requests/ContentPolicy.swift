import HTTPTypes
package import Hummingbird
package import LTI

/// A content security policy. Only pages that a learning platform shows differ from the default.
package struct ContentPolicy {
    /// Who may show the page in a frame.
    package enum Frames {
        case sameOrigin
        case origins([Origin])
        case any
    }

    var frames = Frames.sameOrigin
    /// Where forms may be sent, besides this site.
    var formTargets: [Origin] = []

    var header: String {
        let ancestors: String =
            switch frames {
            case .sameOrigin: Self.sources([])
            case .origins(let origins): Self.sources(origins)
            case .any: "*"
            }
        return "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
            + "form-action \(Self.sources(formTargets)); frame-src 'self'; frame-ancestors \(ancestors); base-uri 'none'"
    }

    private static func sources(_ origins: [Origin]) -> String {
        (["'self'"] + Set(origins.map(\.description)).sorted()).joined(separator: " ")
    }
}

extension Response {
    package func allowing(frames: ContentPolicy.Frames, formsTo targets: [Origin] = []) -> Response {
        var response: Response = self
        response.headers[.contentSecurityPolicy] = ContentPolicy(frames: frames, formTargets: targets).header
        return response
    }
}
