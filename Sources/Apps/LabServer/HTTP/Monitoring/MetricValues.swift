import Classroom
import LabHosting
import SQLDatabase
import Storage

/// The values of metrics without labels. Values from several processes are summed.
struct MetricValues: Sendable, Codable, Equatable {
    var values: [Metric: Double] = [:]

    /// The values that still count after a process has exited.
    var counters: MetricValues { MetricValues(values: values.filter { $0.key.isCounter }) }

    static func + (left: MetricValues, right: MetricValues) -> MetricValues {
        MetricValues(values: left.values.merging(right.values, uniquingKeysWith: +))
    }
}

extension MetricValues {
    init(of grades: PassbackMetrics) {
        values = [
            .waitingGrades: Double(grades.waiting), .oldestGradeSeconds: Double(grades.oldestWaitingSeconds),
            .refusedGrades: Double(grades.refused), .unavailablePlatforms: Double(grades.unavailablePlatforms),
        ]
    }

    /// The values for this process. It does not use the database.
    init(of host: LabHost) {
        let hosted: LabHost.Statistics = host.statistics
        values = [
            .inputs: Double(hosted.handledInputs), .replayedInputs: Double(hosted.replayedInputs),
            .openAttempts: Double(hosted.openAttempts),
        ]
        values[.fullDiskProcesses] = host.store.wasDiskFull ? 1 : 0
        guard let pool = host.store.statistics else { return }
        values[.connections] = Double(pool.open)
        values[.connectionsInUse] = Double(pool.inUse)
        values[.connectionLimit] = Double(pool.size)
        values[.transactions] = Double(pool.transactions)
        values[.failedTransactions] = Double(pool.failedTransactions)
        values[.transactionSeconds] = pool.transactionSeconds
        values[.connectionWaitSeconds] = pool.waitSeconds
    }
}
