import BSON
import QueryLanguage
import Wording

/// The documents that keys are compared on, oldest first if their order of arrival is known.
final class KeySample {
    private(set) var documents: [BSONDocument]
    /// The columns of a small part of the documents, which are enough to find and propose fields.
    let survey: [SampleColumn]
    let options: KeyComparison.Options
    private(set) var order: ArrivalOrder?
    private(set) var notes: [String] = []
    private var columns: [String: SampleColumn] = [:]
    private let hasOwnIDs: Bool

    private static let surveyedDocuments: Int = 1_000
    private static let maxFields: Int = 200

    init(_ documents: [BSONDocument], hasOwnIDs: Bool, _ options: KeyComparison.Options) throws(CommandError) {
        self.documents = documents
        self.options = options
        self.hasOwnIDs = hasOwnIDs
        let part = documents.indices.spaced(Self.surveyedDocuments).map { documents[$0] }
        var places: [String: Int] = [:]
        for document in part { Self.addFields(of: document, to: &places) }
        survey = places.sorted { $0.value < $1.value }.filter { hasOwnIDs || $0.key != "_id" }
            .map { SampleColumn($0.key, of: part) }
        if let given = options.order {
            try sort(by: column(given))
            order = ArrivalOrder(field: given, certainty: .given)
        } else {
            detectOrder()
        }
    }

    func note(_ text: String?) {
        if let text, !notes.contains(text) { notes.append(text) }
    }

    /// - Throws: BadValue (2) with a suggestion if no document has the field.
    func column(_ name: String) throws(CommandError) -> SampleColumn {
        if let known = columns[name] { return known }
        let column = SampleColumn(name, of: documents)
        guard column.exists else {
            let advice =
                suggestion(for: name).map { "Did you mean \($0)?" }
                ?? "The fields include \(listed(survey.prefix(12).map(\.name)))."
            throw .badValue("No document has the field \(name). \(advice)")
        }
        note(column.note)
        if name == "_id", !hasOwnIDs { note("Documents without an _id were given one, in the order of the file.") }
        columns[name] = column
        return column
    }

    func suggestion(for name: String) -> String? { nearest(name, in: survey.map(\.name)) }

    private static func addFields(of document: BSONDocument, prefix: String = "", to places: inout [String: Int]) {
        for (name, value) in document where places.count < maxFields && prefix.utf8.count + name.utf8.count <= 200 {
            if let inner = value.document {
                addFields(of: inner, prefix: prefix + name + ".", to: &places)
            } else if places[prefix + name] == nil {
                places[prefix + name] = places.count
            }
        }
    }

    private func detectOrder() {
        for guess in ArrivalOrder.guesses(from: survey) {
            do {
                note(guess.note)
                try sort(by: column(guess.field))
                order = guess
                return
            } catch {
                notes = [error.message]
            }
        }
        guard notes.isEmpty else { return }
        let dates = survey.filter { $0.type == .date }.map(\.name)
        let texts = survey.filter { $0.textDateDigits != nil }
        for text in texts { note(try? column(text.name).note) }
        let candidates = dates + texts.map(\.name)
        note(
            "The order of arrival is unknown, so inserts were not measured."
                + (candidates.isEmpty ? "" : " Possible fields: \(candidates.joined(separator: ", "))."))
    }

    private func sort(by column: SampleColumn) throws(CommandError) {
        guard column.type != nil, column.textDateDigits ?? [4, 2, 2] == [4, 2, 2] else {
            let reason = column.note ?? "It has arrays, or only nulls."
            throw .badValue("Cannot take the order of arrival from \(column.name). \(reason)")
        }
        if column.type == .string, column.note == nil {
            note("\(column.name) is text, such as \(column.examples[0].excerpt), so its order is alphabetical.")
        }
        let ranking = column.ranged
        if column.nulls > 0 {
            note("\(column.name) is missing in \(counted(column.nulls, "document")), which count as the oldest.")
        } else if ranking.frequency(ranking.mostFrequent) > SampleChunks.windowDocuments {
            note("Many documents have the same \(column.name). They are assumed to arrive in the order given.")
        }
        guard !ranking.sorted.elementsEqual(documents.indices) else { return }
        documents = ranking.sorted.map { documents[$0] }
        columns = [:]
    }
}
