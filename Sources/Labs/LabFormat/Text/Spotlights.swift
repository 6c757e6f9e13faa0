extension Lab {
    /// The names in a step's `scene:` links, each with the line on which its text starts.
    package func spotlights(
        ofStep stepID: String, withIntro: Bool, replacing: (String) -> String
    ) -> [(name: String, line: Int)] {
        let own: [LabText] = steps.first { $0.id == stepID }?.texts ?? []
        let introduction: [LabText] = withIntro ? intro.flatMap(\.texts) : []
        var found: [(name: String, line: Int)] = []
        for text in introduction + own {
            for link in ProseNotes(text).references where !link.isImage {
                guard case .scene(let names) = LinkTarget(replacing(link.destination), in: id) else { continue }
                for name in names where !found.contains(where: { $0.name == name }) { found.append((name, text.line)) }
            }
        }
        return found
    }
}
