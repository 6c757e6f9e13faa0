import StoreTestSupport

/// Plays scripts with the invariants checked after every action, and shrinks those that fail.
struct ClassSwarm {
    let product: SimulatedPlatform.Product
    /// Runs after each action. It lets a test plant a fault.
    var tamper: (Term) throws -> Void = { _ in }

    /// The first violation; nil if there is none.
    func violation(in script: [TermAction]) async -> Violation? {
        do {
            let grades: [[String]] = try await playChecking(script)
            try await playReordered(script, expecting: grades)
            return nil
        } catch {
            return error as? Violation ?? Violation(invariant: .actionsSucceed, details: "\(error)")
        }
    }

    /// Removes ever shorter runs of actions, as long as the script violates the same invariant.
    func shrink(_ script: [TermAction], violating invariant: Invariant) async -> [TermAction] {
        var script: [TermAction] = script
        for size in [16, 8, 4, 2, 1, 1] {
            for end in stride(from: script.count, through: size, by: -size) {
                var shorter: [TermAction] = script
                shorter.removeSubrange((end - size)..<end)
                if await violation(in: shorter)?.invariant == invariant { script = shorter }
            }
        }
        return script
    }

    /// Returns the grades after each action.
    func playChecking(_ script: [TermAction]) async throws -> [[String]] {
        let term = try Term(product)
        var before = try TermInvariants(term)
        var grades: [[String]] = []
        for action in script {
            let cause: Term.Cause? = try await term.play(action)
            try tamper(term)
            let after = try TermInvariants(term)
            try await TestClock.at(term.now) { try after.check(since: before, cause: cause) }
            grades.append(after.gradeTexts)
            before = after
        }
        try before.checkReplays()
        return grades
    }

    /// Plays a second term, in which neighbouring decisions that do not concern each other change places.
    private func playReordered(_ script: [TermAction], expecting grades: [[String]]) async throws {
        var reordered: [TermAction] = script
        var pairEnds: [Int] = []
        for index in script.indices.dropFirst()
        where pairEnds.last != index - 1 && script[index].isIndependent(of: script[index - 1]) {
            reordered.swapAt(index - 1, index)
            pairEnds.append(index)
        }
        guard let last = pairEnds.last else { return }
        let term = try Term(product)
        for (index, action) in reordered[...last].enumerated() {
            _ = try await term.play(action)
            try tamper(term)
            // Reading the grades stores an assignment's maximum, so both terms do it equally often.
            let found: [String] = try TermInvariants(term).gradeTexts
            guard pairEnds.contains(index), found != grades[index] else { continue }
            throw Violation(
                invariant: .orderDoesNotMatter,
                details: "With \(action) last, the grades are \(found) instead of \(grades[index]).")
        }
    }
}
