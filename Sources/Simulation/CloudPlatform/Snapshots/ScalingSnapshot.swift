/// The demand on something that can be scaled, its capacity over time, and its scaler. Times are virtual seconds.
package struct ScalingSnapshot: Sendable, Equatable {
    package struct Action: Sendable, Equatable {
        package let time: Double
        package let from: Int
        package let to: Int
        /// Such as "the CPU is at 93 %, and the target is 70 %".
        package let reason: String
        package let failure: String?
        /// The scaler does not repeat this kind of action before this time.
        package let cooldownEnd: Double
    }

    package struct Controller: Sendable, Equatable {
        package let name: String
        package let policy: String
        package let minimum: Int
        package let maximum: Int
        package let isSuspended: Bool
        /// The number of instances if the policy is MANUAL.
        package let manualCount: Int?
        /// The latest actions, oldest first.
        package let actions: [Action]
        /// The number of consecutive failed actions.
        package let failures: Int
    }

    /// The report of an elastic run.
    package struct Run: Sendable, Equatable {
        package let serviceLevel: Double?
        package let objective: Double
        package let cost: Double
    }

    package let target: ScalingTarget
    /// When the scaler, its policy or the elastic run last changed.
    package let since: Double
    package let samples: [CapacitySample]
    /// The last minute at full resolution.
    package let recent: [CapacitySample]
    package let current: CapacitySample
    /// Totals since `since`, up to the last sample.
    package let requests: Double
    package let failed: Double
    /// Until when the load or the schedule is known to change.
    package let horizon: Double
    package let scaler: Controller?
    package let run: Run?
}

/// The time during which an alert was firing.
package struct AlertPeriod: Sendable, Equatable {
    package let name: String
    package let start: Double
    package var end: Double?
}

/// The verdict of a stress test.
package struct StressVerdict: Sendable, Equatable {
    package let end: Double
    package let hasPassed: Bool
}

extension ScalingTarget {
    /// "nodes", or the name of the service or database.
    package var subject: String {
        switch self {
        case .nodes: "nodes"
        case .service(let name), .database(let name): name
        }
    }

    /// The target as written in the `target` option.
    package var optionValue: String { text }
}
