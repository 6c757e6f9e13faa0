package import TrafficModel

/// The subjects that a step is about.
package struct Focus: Sendable, Hashable {
    /// Empty if the step is about everything.
    package let names: [String]
    /// The virtual second at which the step began. Losses before it belong to an earlier experiment.
    package var since: Double = 0
    /// The virtual time, in microseconds, at which the step's setup had ended.
    package var start: Int64 = .min

    /// The last moment to which a handle can be dragged, in seconds since `start`. A time axis reaches it.
    package var reach: Double = 0
    /// The virtual second at which the current try ends. Its earlier moments have the same time axis.
    package var end: Double = 0

    /// Whether the scene leaves out injected faults.
    package var showsOnlySymptoms = false
    /// Whether scenes leave out which query of a load is expensive.
    package var hidesPlans: Bool

    /// The timeouts that the learner has set in this step.
    package var ownTimeouts: Set<TracedLimit.Setting> = []

    package static let noPlans: String = "no-plans"
    package static let everything = Focus([])

    package init(_ names: [String]) {
        self.names = names
        hidesPlans = names.contains(Self.noPlans)
    }

    /// The items in focus, in their own order; all of them if none is in focus.
    package func select<Item>(_ items: [Item], name: (Item) -> String) -> [Item] {
        let wanted = Set(names)
        let selected = items.filter { wanted.contains(name($0)) }
        return selected.isEmpty ? items : selected
    }

    /// The part that gives an option a positive number, such as `span/150`.
    func option(_ name: String) -> (part: String, value: Double)? {
        for part in names where part.hasPrefix(name + "/") {
            if let value = Int(part.dropFirst(name.count + 1)), (1...100_000).contains(value) {
                return (part, Double(value))
            }
        }
        return nil
    }

    /// The names in focus that do not exist yet. Scenes draw them as dashed outlines.
    package func missing(from existing: some Sequence<String>) -> [String] {
        let existing = Set(existing)
        return names.filter { !existing.contains($0) }
    }
}
