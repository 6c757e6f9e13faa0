package import PlatformCore
import Signatures

extension Scaler {
    package var riskCauses: [RiskCause] {
        switch policy {
        case .manual: []
        case .scheduled(let rule): singleInstance(minimum: rule.entries.map(\.count).min() ?? bounds.minimum)
        default: singleInstance(minimum: bounds.minimum) + [reachedMaximum]
        }
    }

    /// A database has a primary in addition to its replicas.
    private func singleInstance(minimum: Int) -> [RiskCause] {
        if case .database = target { return [] }
        let text = "The scaler \(name) may scale \(target.subject) down to \(minimum)."
        return minimum > 1 ? [] : [RiskCause(.scalerAtLimit, subject: name, text)]
    }

    private var reachedMaximum: RiskCause {
        RiskCause(.scalerAtLimit, key: "\(name) \(bounds.maximum)") {
            let hasReached = actionHistory.contains {
                $0.action == .up && !$0.restoresBounds && $0.wanted >= bounds.maximum
            }
            return hasReached ? [(name, "The scaler \(name) reached its maximum of \(bounds.maximum).")] : []
        }
    }
}
