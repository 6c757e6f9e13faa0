package import BSON
package import SimKernel

/// What a running pipeline needs from the cluster.
package struct PipelineEnvironment {
    var constants: ExpressionConstants
    package let budget: StepBudget
    /// All documents of a collection of the same database.
    let read: (String) throws(CommandError) -> [BSONDocument]
    /// Random numbers for `$sample`, split off from the cluster's generator.
    package let chance: Generator
    /// Makes the observer of a stage's queries on a collection.
    package var observeJoin: ((String, JoinQuery.Kind) -> JoinQuery.Observer)?

    package init(
        constants: ExpressionConstants, budget: StepBudget,
        read: @escaping (String) throws(CommandError) -> [BSONDocument], chance: Generator
    ) {
        self.constants = constants
        self.budget = budget
        self.read = read
        self.chance = chance
    }
}
