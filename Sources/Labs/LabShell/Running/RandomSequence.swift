import SimKernel

/// The source of a shell's `Math.random()`, ObjectIds and UUIDs.
package struct RandomSequence: Sendable {
    var generator = Generator(seed: 0x5368_6172_644C_6162)
    var objectIDCounter: UInt32 = 0
    /// The random part of the ObjectIds, generated with the first one.
    var objectIDMaker: UInt64?
    private var isSeparate = false

    /// What `Math.random()` returns.
    package mutating func nextFraction() -> Double { generator.unit() }

    /// Leaves the sequence that all shells start with, and that a lab's own code uses. Further calls do nothing.
    package mutating func separate() {
        guard !isSeparate else { return }
        isSeparate = true
        generator = generator.split()
        objectIDMaker = nil
    }
}

extension Shell {
    package var random: RandomSequence {
        get { state.random }
        set { state.random = newValue }
    }
}
