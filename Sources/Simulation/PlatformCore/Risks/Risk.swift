package import Signatures

/// Something in a sandbox that would be reckless in production.
package struct Risk: Sendable, Hashable {
    package let kind: RiskKind
    /// The name of the shard, collection, service or other part that it concerns.
    package let subject: String
    /// Plain text, which may contain names that a learner chose.
    package let message: String
    /// The host whose failure would do the harm, if the risk depends on one.
    package let host: String?
}

/// A setting or an action that can lead to risks, such as a stopped balancer.
///
/// A risk may appear long after its cause, so a review asks who brought in the cause. Listing the causes is cheap: only
/// `risks` reads documents and metrics.
package struct RiskCause {
    package struct ID: Sendable, Hashable {
        package let kind: RiskKind
        let key: String
        let severity: Double

        /// Whether this is the same cause as another one, and at least as bad.
        package func covers(_ other: ID) -> Bool {
            kind == other.kind && key == other.key && severity >= other.severity
        }
    }

    package typealias Finding = (subject: String, text: String)

    package let id: ID
    private let host: String?
    private let find: () -> [Finding]

    /// - Parameters:
    ///   - key: Distinguishes the causes of one kind, and changes when the setting does.
    ///   - severity: For a setting that can be improved without removing the risk. Leave it out of the key.
    package init(
        _ kind: RiskKind, key: String, severity: Double = 0, host: String? = nil, find: @escaping () -> [Finding]
    ) {
        id = ID(kind: kind, key: key, severity: severity)
        self.host = host
        self.find = find
    }

    /// A setting that is a risk in itself.
    package init(_ kind: RiskKind, subject: String, _ text: String) {
        self.init(kind, key: text) { [(subject, text)] }
    }

    fileprivate var risks: [Risk] {
        find().map {
            Risk(kind: id.kind, subject: $0.subject, message: "\($0.text) \(id.kind.definition.advice)", host: host)
        }
    }
}

extension [RiskCause] {
    /// The risks that hold, the worst first, with one for each kind and subject.
    package var risks: [Risk] {
        RiskKind.allCases.flatMap { kind in
            var subjects = Set<String>()
            return filter { $0.id.kind == kind }.flatMap(\.risks).filter { subjects.insert($0.subject).inserted }
        }
    }
}
