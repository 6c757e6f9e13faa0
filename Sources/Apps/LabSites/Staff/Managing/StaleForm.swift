import LabEngine
import LabServer
import LabViews

/// A form would overwrite a change that was saved after its page was loaded.
struct StaleForm: Error {
    static let notice = Notice(
        problem:
            "This was changed after you opened the page, so nothing was saved. The page now shows the current values.")
}

/// A snapshot of the stored values of a form's fields. The form sends it back, so that its edits can be told from
/// concurrent changes. Programs that send a form without it overwrite what is stored.
struct StoredValues {
    private let values: FormFields

    private static let field = "shown"

    /// Nil and empty values stand for a missing field.
    init(_ values: [(String, String?)]) {
        self.values = FormFields(values.compactMap { name, value in value.map { (name, $0) } })
    }

    /// For a form that is saved as a whole or not at all.
    init(state: String) { self.init([("state", String(SHA256Text.of(state).prefix(16)))]) }

    private var text: String {
        values.pairs.map { "\(LabAddress.encoded($0))=\(LabAddress.encoded($1))" }.joined(separator: "&")
    }

    /// The values that a form was loaded with; nil if it did not send them.
    static func shown(in sent: FormFields) -> FormFields? { sent[field].map { FormFields($0) } }

    /// - Parameter refused: The form, if the page shows its values again instead of the stored ones.
    func markup(refused: FormFields? = nil) -> Markup { .hidden(Self.field, refused?[Self.field] ?? text) }

    /// - Parameter name: Nil for all fields.
    func requireUnchanged(_ name: String? = nil, since sent: FormFields) throws {
        guard let shown = sent[Self.field] else { return }
        guard name.map({ FormFields(shown)[$0] == values[$0] }) ?? (shown == text) else { throw StaleForm() }
    }

    /// A three-way merge: the fields that were not edited get the stored values.
    ///
    /// - Parameter checkboxes: A field with several values, each of which is merged by itself.
    func merged(into sent: FormFields, checkboxes: String? = nil) throws -> FormFields {
        guard let shown = Self.shown(in: sent).map(Self.sets) else { return sent }
        let (stored, edited) = (Self.sets(values), Self.sets(sent))
        let changed: Set<String> = Set(shown.keys).union(stored.keys).filter { shown[$0] != stored[$0] }
        var pairs: [(name: String, value: String)] = sent.pairs.filter { !changed.contains($0.name) }
        for name in changed {
            let (base, theirs, ours) = (shown[name] ?? [], stored[name] ?? [], edited[name] ?? [])
            guard name == checkboxes || ours == base || ours == theirs else { throw StaleForm() }
            pairs += theirs.subtracting(base.subtracting(ours)).union(ours.subtracting(base)).map { (name, $0) }
        }
        return FormFields(pairs)
    }

    private static func sets(_ fields: FormFields) -> [String: Set<String>] {
        Dictionary(grouping: fields.pairs.filter { !$0.value.isEmpty }, by: \.name).mapValues { Set($0.map(\.value)) }
    }
}
