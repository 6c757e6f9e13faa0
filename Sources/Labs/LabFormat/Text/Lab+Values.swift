extension Lab {
    /// Replaces every variable by "…", for texts that are shown without a learner.
    package var ellipsisSubstitution: Substitution {
        Substitution(Dictionary(variables.map { ($0.name, "…") }, uniquingKeysWith: { first, _ in first }))
    }

    /// A plain text, such as a title, with its values left out.
    package func withoutValues(_ text: String) -> String { ellipsisSubstitution.text(text) }
}
