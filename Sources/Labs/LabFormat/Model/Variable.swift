/// A variable of a lab: a value drawn from the learner's seed, written `${name}` in the lab.
package struct VariableDeclaration: Sendable, Hashable {
    /// Where the value comes from.
    package enum Domain: Sendable, Hashable {
        /// One of these texts, never empty.
        case pick([String])
        /// One of low, low + step, low + 2 * step and so on, up to and including high.
        case integers(low: Int64, high: Int64, step: Int64)

        var isIntegers: Bool { if case .integers = self { true } else { false } }
    }

    package let name: String
    package fileprivate(set) var domain: Domain
    /// The variable, declared before this one, whose value this one must differ from.
    package let not: String?
    /// Whether it is unknown to the learner's shell.
    package let isSecret: Bool
    package let position: SourcePosition

    /// How many values the domain has; at least 1, saturating.
    package var valueCount: Int64 {
        switch domain {
        case .pick(let texts):
            return Int64(texts.count)
        case .integers(let low, let high, let step):
            let (width, overflow) = high.subtractingReportingOverflow(low)
            if overflow || width / step == Int64.max { return Int64.max }
            return width / step + 1
        }
    }

    /// The value with this index, `0 ..< valueCount`, as the text that replaces `${name}`; nil beyond the domain.
    package func value(at index: Int64) -> String? {
        guard index >= 0, index < valueCount else { return nil }
        switch domain {
        case .pick(let texts): return texts[Int(index)]
        case .integers(let low, _, let step): return String(low &+ index &* step)
        }
    }
}

extension Lab {
    /// A copy of the lab in which these variables have only one value.
    package func settingVariables(_ values: [String: String]) -> Lab {
        var lab = self
        for index in variables.indices {
            if let value = values[variables[index].name] { lab.variables[index].domain = .pick([value]) }
        }
        return lab
    }

    /// The variables that the learner's shell does not know.
    package var secretNames: Set<String> { Set(variables.filter(\.isSecret).map(\.name)) }

    /// The variables that the learner's shell does not define. A puzzle hides all, so that no script can read them.
    package var namesOutsideShell: Set<String> { isPuzzle ? Set(variables.map(\.name)) : secretNames }
}

extension String {
    /// Whether this code contains a name as a word of its own, and not as the member of something.
    package func hasName(_ name: String) -> Bool {
        split { !$0.isLetter && !$0.isNumber && $0 != "_" && $0 != "." }
            .contains { $0.prefix { $0 != "." } == name }
    }
}
