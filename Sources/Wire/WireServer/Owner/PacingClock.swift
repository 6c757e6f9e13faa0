import SimKernel

/// The virtual time that corresponds to the current wall-clock time.
struct PacingClock {
    private var base: Micros
    private var baseInstant: ContinuousClock.Instant = .now

    init(at time: Micros) { base = time }

    var now: Micros {
        let (seconds, attoseconds) = (ContinuousClock.now - baseInstant).components
        return base + seconds * 1_000_000 + attoseconds / 1_000_000_000_000
    }

    mutating func skip(_ span: Micros) { base += span }
}
