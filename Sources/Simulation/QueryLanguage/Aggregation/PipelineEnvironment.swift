import BSON
package import SimKernel

/// What a running pipeline needs from the cluster.
package struct PipelineEnvironment {
    package typealias Join = (String, JoinQuery.Kind) -> any JoinedCollection

    package internal(set) var constants: ExpressionConstants
    package let budget: StepBudget
    /// Random numbers for `$sample`, split off from the cluster's generator.
    package let chance: Generator
    /// Opens a collection of the same database for one stage. Without it, all collections are empty.
    let join: Join?

    package init(constants: ExpressionConstants, budget: StepBudget, chance: Generator, join: Join? = nil) {
        self.constants = constants
        self.budget = budget
        self.chance = chance
        self.join = join
    }
}
