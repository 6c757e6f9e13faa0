extension Linter {
    /// All diagnostics of a course, from parsing it and from checking its labs' names and order.
    package func diagnostics(of parsed: ParsedCourse) -> [Diagnostic] {
        guard let course = parsed.course, let source = parsed.source else { return parsed.diagnostics }
        let findings = Findings(source: source)
        var earlier: [String] = []
        for entry in course.labs {
            check(entry.lab, findings)
            if earlier.contains(entry.lab.name) {
                findings.report(
                    .unknownLab, at: entry.lab.position, "The lab `\(entry.lab.name)` is listed twice",
                    "Remove one of them")
            }
            for required in entry.requires where !earlier.contains(required.name) {
                let isLater = course.labs.contains { $0.lab.name == required.name }
                findings.report(
                    .unknownLab, at: required.position,
                    isLater
                        ? "The lab `\(required.name)` does not come before this one"
                        : "The lab `\(required.name)` is not in this course",
                    didYouMean(required.name, in: earlier)
                        ?? "Require only labs that are listed earlier")
            }
            earlier.append(entry.lab.name)
        }
        checkOptionalLabs(of: course, findings)
        ProseSyntax.check(course, index: index, findings)
        Images.check(course.texts, in: parsed.files, findings)
        InvisibleMarks.check(source, beside: parsed.diagnostics, findings)
        return (parsed.diagnostics + findings.diagnostics).sorted()
    }

    private func checkOptionalLabs(of course: Course, _ findings: Findings) {
        let names = course.labs.map(\.lab.name)
        for lab in course.optionalLabs where !names.contains(lab.name) {
            findings.report(
                .unknownLab, at: lab.position, "The lab `\(lab.name)` is not in this course",
                didYouMean(lab.name, in: names) ?? "Add it to `labs` too, which gives its place")
        }
        for lab in course.requiredLabs.flatMap(\.requires) where course.isOptional(lab.name) {
            findings.report(
                .unknownLab, at: lab.position,
                "The lab `\(lab.name)` is optional, so only optional labs can require it",
                "Remove it from `requires` or from `optional`")
        }
        if course.requiredLabs.isEmpty, let first = course.optionalLabs.first {
            findings.report(
                .value, at: first.position, "All labs of this course are optional",
                "Remove at least one from `optional`")
        }
    }

    private func check(_ lab: LabReference, _ findings: Findings) {
        guard let known = index?.labs, !known.contains(lab.name) else { return }
        let remedy = didYouMean(lab.name, in: known) ?? "Use the form topic/name"
        findings.report(.unknownLab, at: lab.position, "Unknown lab `\(lab.name)`", remedy)
    }
}
