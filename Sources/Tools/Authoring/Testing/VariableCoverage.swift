import LabEngine
import LabFormat
import SimKernel

/// Chooses a few sets of values that together have every value of each `pick`, and both ends of each `int`.
enum VariableCoverage {
    /// - Parameter learners: Those who are tested anyway, whose values need no set.
    static func sets(for lab: Lab, besides learners: [String]) -> [[DrawnVariable]] {
        let drawn = learners.flatMap { name in
            var generator = Generator(seed: SessionIdentity(lab: lab.id, learner: name).seed)
            return (try? VariableDraw.values(lab.variables, from: &generator)) ?? []
        }
        var covered = Set(drawn)
        var sets: [[DrawnVariable]] = []
        while case let next = nextSet(of: lab.variables, after: covered), !covered.isSuperset(of: next) {
            covered.formUnion(next)
            sets.append(next)
        }
        return sets
    }

    private static func nextSet(of declarations: [VariableDeclaration], after covered: Set<DrawnVariable>)
        -> [DrawnVariable]
    {
        var set: [DrawnVariable] = []
        for declaration in declarations {
            let other = set.first { $0.name == declaration.not }?.value
            let candidates = criticalValues(of: declaration).filter { $0.value != other }
            // A variable that must differ from this one may still need a value.
            let needed = declarations.filter { $0.not == declaration.name }.flatMap(criticalValues)
                .first { !covered.contains($0) }
            let choice = candidates.first { !covered.contains($0) } ?? candidates.first { $0.value != needed?.value }
            if let value = choice ?? candidates.first { set.append(value) }
        }
        return set
    }

    private static func criticalValues(of declaration: VariableDeclaration) -> [DrawnVariable] {
        let values =
            switch declaration.domain {
            case .pick(let texts): texts
            case .integers: [0, declaration.valueCount - 1].compactMap(declaration.value)
            }
        return values.map { DrawnVariable(name: declaration.name, value: $0) }
    }
}
