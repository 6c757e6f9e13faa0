package import SystemIO

/// The claims of a launch that has been verified.
package struct Launch: Sendable {
    package enum Message: String, Sendable {
        case resourceLink = "LtiResourceLinkRequest"
        case deepLinking = "LtiDeepLinkingRequest"
    }

    /// The due date of the person who launches.
    package enum Due: Sendable, Hashable {
        case unknown, never
        /// The person has no date of their own, so that of the class applies.
        case same
        /// In seconds since 1970.
        case date(Int64)
    }

    /// The specification's limit for the ids of subjects, contexts and deployments.
    static let maxIDBytes = 255

    /// The custom parameter for `$Context.id.history`.
    static let historyParameter = "copied_from"
    private static let maxEarlierContexts = 20

    package let claims: JSON

    package init(verified claims: JSON) {
        self.claims = claims
    }

    /// A claim of the core specification, such as `context`.
    package subscript(core name: String) -> JSON { claims["https://purl.imsglobal.org/spec/lti/claim/\(name)"] }

    package var message: Message { self[core: "message_type"].string.flatMap(Message.init) ?? .resourceLink }

    package var deployment: String { self[core: "deployment_id"].identifier ?? "" }

    /// The id of the platform's course.
    package var contextID: String { self[core: "context"]["id"].identifier ?? "" }

    /// The ids of the courses that this one was copied from. Instructors can edit them, so they grant no access.
    package var earlierContextIDs: [String] {
        (custom(Self.historyParameter) ?? "").split(separator: ",").prefix(Self.maxEarlierContexts).map(String.init)
            .filter { $0.isPlainLine(maxBytes: Self.maxIDBytes) }
    }

    package var contextTitle: String? {
        ["title", "label"].compactMap { self[core: "context"][$0].string }.first { !$0.isEmpty }
    }

    package var isFromMoodle: Bool { product == "moodle" }
    private var product: String? { self[core: "tool_platform"]["product_family_code"].string }

    package var member: PlatformMember {
        PlatformMember(subject: claims["sub"].identifier ?? "", fields: claims, roles: self[core: "roles"])
    }

    /// The id of the lab that the link opens.
    package var lab: String? { custom("lab") }

    /// The id of the course of labs that the link opens.
    package var course: String? { custom("course") }

    /// The due date. Only the launch of a graded link can have one.
    package var due: Due {
        guard ServiceClaims(self).lineItemURL != nil else { return .unknown }
        let texts: [String] = [PlatformDate.userParameter, PlatformDate.parameter].compactMap(custom)
        if let date = texts.compactMap(PlatformDate.seconds).first { return .date(date) }
        // Canvas leaves the variable as it is if the person has no date. Others may just not support it.
        return product == "canvas" && custom(PlatformDate.parameter) == PlatformDate.variable.string
            ? .never : self[core: "custom"][PlatformDate.parameter].string == "" ? .same : .unknown
    }

    /// A custom parameter of the link; nil if it is missing or empty.
    package func custom(_ name: String) -> String? {
        self[core: "custom"][name].string.flatMap { $0.isEmpty ? nil : $0 }
    }
}

extension JSON {
    /// Ids are strings by the specification, but some platforms send numbers.
    var identifier: String? { string ?? number.flatMap { Int64(exactly: $0) }.map { String($0) } }
}
