/// Limits the work of a simulation, so that an endless computation stops, at the same point on every machine.
///
/// A unit is about a microsecond: an examined document or a small event. Whatever does the work finds the meter that
/// `measure` has set for its thread; without one, nothing is counted.
///
///     let meter = WorkMeter(limit: 1_000_000)
///     let result = meter.measure { replay(journal) }
///     if meter.isExhausted { … }
///
/// Code that has used up the meter may return early with any result, because its caller checks the meter.
package final class WorkMeter: @unchecked Sendable {
    // Only one thread at a time uses a meter.
    /// The units that may still be spent; negative once the meter is exhausted.
    package var left: Int
    /// The bytes that the running command may still take. The sandbox sets it before each command.
    package var freeBytes = Int.max

    @TaskLocal package static var current: WorkMeter?

    package init(limit: Int) { left = limit }

    package var isExhausted: Bool { left < 0 }

    /// Runs `body` with this meter as the current one.
    package func measure<Result>(_ body: () -> Result) -> Result { Self.$current.withValue(self) { body() } }

    @inline(__always)
    package func spend(_ units: Int) { left = left.subtractingReportingOverflow(units).partialValue }

    /// Spends units of the current meter, if there is one.
    package static func spend(_ units: Int) { current?.spend(units) }

    package static var isExhausted: Bool { current?.isExhausted ?? false }
}
