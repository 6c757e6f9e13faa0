import SimKernel

/// The size limits and timing that apply to a scaler, whatever its policy recommends.
package struct ScalingBounds: Sendable, Hashable {
    var minimum = 1
    var maximum = 10
    /// The time between evaluations.
    var interval: Micros
    /// The minimum time between two scale-ups.
    var cooldownUp: Micros
    /// The minimum time from any action to the next scale-down.
    var cooldownDown: Micros
    /// An action fails if it has not completed within this time.
    var startTimeout: Micros = .minutes(10)

    static let countLimit: Int64 = 1_000

    package func clamped(_ count: Int) -> Int { min(max(count, minimum), maximum) }

    func hash(into trace: inout TraceHash) {
        for number in [Int64(minimum), Int64(maximum), interval, cooldownUp, cooldownDown, startTimeout] {
            trace.combine(number)
        }
    }
}
