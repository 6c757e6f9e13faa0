package import ShellSyntax

/// Finds everything that is wrong with a lab, an enhancement file or a course.
package struct Linter: Sendable {
    /// The shell's namespaces and methods; nil leaves names unchecked.
    private let vocabulary: Vocabulary?
    private let spelling: MemberSpelling?
    /// What a file may refer to; nil leaves references unchecked.
    package var index: LibraryIndex?

    /// The names of the scenes; nil leaves `scene` unchecked.
    private let scenes: [String]?

    /// The metrics that pictures can show; nil leaves `series` unchecked.
    private let metrics: [KnownMetric]?

    package init(
        vocabulary: Vocabulary? = nil, index: LibraryIndex? = nil, scenes: [String]? = nil,
        metrics: [KnownMetric]? = nil
    ) {
        self.vocabulary = vocabulary
        spelling = vocabulary.map(MemberSpelling.init)
        self.index = index
        self.scenes = scenes
        self.metrics = metrics
    }

    private static let rules: [any LabRule.Type] = [
        StepPresence.self, ExerciseParts.self, StepIDs.self, StepNeeds.self, StepModes.self, StepTitles.self,
        MinutesSum.self,
        RepeatedHints.self, WrongAnswers.self, ShellText.self, VariableUse.self, BlanksInProse.self, Images.self,
        ProseSyntax.self, EnhancementReferences.self, Prerequisites.self, SceneNames.self, RevealedParts.self,
        IncidentPlayback.self,
        PictureSettings.self, DataContents.self, ScenarioEntries.self, Cases.self, WaitingQuestions.self,
    ]

    /// All diagnostics of a lab in file order, from parsing it and from the rules.
    package func diagnostics(of parsed: ParsedLab) -> [Diagnostic] {
        guard let lab = parsed.lab, let source = parsed.source else { return parsed.diagnostics }
        let findings = Findings(source: source)
        let linted = LintedLab(
            lab: lab, findings: findings, vocabulary: vocabulary, spelling: spelling, index: index,
            scenes: scenes, metrics: metrics, files: parsed.files, texts: lab.texts)
        for rule in Self.rules { rule.check(linted) }
        InvisibleMarks.check(source, beside: parsed.diagnostics, findings)
        return (parsed.diagnostics + findings.diagnostics).sorted()
    }

    package func lab(bytes: [UInt8], path: String) -> [Diagnostic] {
        diagnostics(of: parseLab(bytes: bytes, path: path))
    }
}
