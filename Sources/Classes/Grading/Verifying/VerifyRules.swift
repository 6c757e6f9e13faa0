/// The options of `verify` that decide which work counts.
package struct VerifyRules: Sendable {
    let deadlines: Deadlines
    /// Work on any other lab is refused.
    let lab: String?
    /// The values of `--accept`: files, or the learners of stored work.
    let accepted: [String]
    private let acceptedKeys: Set<String>

    package init(deadlines: Deadlines = Deadlines(), lab: String? = nil, accepted: [String] = []) {
        self.deadlines = deadlines
        self.lab = lab
        self.accepted = accepted
        acceptedKeys = Set(accepted.map(NameWords.identifier))
    }

    func accepts(_ name: String) -> Bool { !accepted.isEmpty && acceptedKeys.contains(NameWords.identifier(name)) }
}
