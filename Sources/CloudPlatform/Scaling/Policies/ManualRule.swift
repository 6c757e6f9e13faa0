import SimKernel

/// A manually set number of instances.
struct ManualRule: ScalingRule {
    var count: Int

    func want(_ sight: ScalingSight, _ past: ScalingPast, _ bounds: ScalingBounds) -> ScalingWish {
        ScalingWish(count: count, reason: "set manually to \(count)")
    }

    func hash(into trace: inout TraceHash) { trace.combine(Int64(count)) }
}
