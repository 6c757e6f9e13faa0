import LabHosting

/// The values of metrics without labels. Those of several processes add up.
struct Figures: Sendable, Codable, Equatable {
    var values: [Metric: Double] = [:]

    /// What remains of a process that has ended.
    var counters: Figures { Figures(values: values.filter { $0.key.isCounter }) }

    static func + (left: Figures, right: Figures) -> Figures {
        Figures(values: left.values.merging(right.values, uniquingKeysWith: +))
    }
}

extension Figures {
    /// Those of this process. It does not use the database.
    init(of host: LabHost) {
        self.init(values: [:])
    }
}
