import DatabaseModel
import ElasticModel
import TrafficModel

extension Platform {
    /// The violated invariants of all subsystems; empty if all hold. They hold between any two events.
    package var violations: [String] {
        [
            traffic.violations, databases.violations, poolViolations, elastic.scalingViolations,
            elastic.discoveryViolations, queryViolations,
        ].flatMap(\.self)
    }
}
