import Signatures
import Wording

/// Checks the entries of `allow` that are exceptions to `documents: fixed`.
enum DocumentEntries {
    /// The collection that loads use unless they name one.
    private static let defaultNamespace: String = "app.items"

    static func problem(with text: String, in lab: Lab) -> (message: String, remedy: String)? {
        guard let entry = ScenarioEntry(text), entry.path[0] == ScenarioEntry.documents else {
            return (
                "`\(text)` is not a valid entry",
                "Write it like `documents`, `documents(shop.carts)` or `documents.update(shop.orders)`"
            )
        }
        guard lab.fixesDocuments else {
            return ("This entry has no effect in this lab", "Remove `documents: open` from the front matter")
        }
        let kinds = DocumentDamage.allCases.map(\.rawValue)
        let kind = entry.path.dropFirst().joined(separator: ".")
        guard kind.isEmpty || kinds.contains(kind) else {
            return (
                "Unknown entry `documents.\(kind)`",
                didYouMean(kind, in: kinds) ?? "Use \(listed(kinds.map { "`documents.\($0)`" }, "or"))"
            )
        }
        return entry.subject.flatMap { problem(withNamespace: $0, in: lab) }
    }

    /// The lab's code must mention the database and the collection.
    private static func problem(withNamespace namespace: String, in lab: Lab) -> (message: String, remedy: String)? {
        let parts = namespace.split(separator: ".").map(String.init)
        guard parts.count > 1 else {
            return ("`\(namespace)` is not the full name of a collection", "Write `\(lab.database).\(namespace)`")
        }
        // Scripts can be too large to search.
        guard namespace != defaultNamespace, lab.attachedFiles.count == Set(lab.allData.map(\.file)).count else {
            return nil
        }
        let sources = lab.setup.map(\.fragment.filled) + lab.steps.flatMap(\.code) + lab.allData.map(\.into)
        let code = lab.sampleValues.shell(sources.joined(separator: "\n"))
        let words = Set(
            code.split { !$0.isLetter && !$0.isNumber && !"_-".contains($0) }.map(String.init) + [lab.database])
        guard let unknown = parts.first(where: { !words.contains($0) }) else { return nil }
        return (
            "The lab's code never mentions `\(unknown)`",
            didYouMean(unknown, in: words.sorted()) ?? "Name a collection that a setup or a data file fills"
        )
    }
}
