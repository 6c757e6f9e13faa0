import LabMarkup
import LabViews

/// Small documents as a table that fits a card: a row for each document of a list, or for each field of one document.
struct ReplyTable {
    let printed: PrintedDocuments
    /// The rows of these fields are highlighted.
    let mentioned: Set<Substring>

    private static let maxColumns = 6
    private static let maxCellLength = 30
    private static let maxFieldLength = 100
    /// A document with fewer fields is as easy to read on one line.
    private static let minFields = 3

    /// Nil if the documents are too large, or differ in their fields.
    var markup: Markup? { printed.isList ? list : fields }

    private var list: Markup? {
        // A generated id is as wide as three other columns, and says nothing.
        let documents = printed.documents.map { $0.filter { $0.name != "_id" || !$0.value.hasPrefix("ObjectId(") } }
        let names: [String] = documents[0].map(\.name)
        let rows: [[String]] = documents.map { $0.map { Self.cell($0.value) } }
        guard (1...Self.maxColumns).contains(names.count), documents.allSatisfy({ $0.map(\.name) == names }),
            rows.joined().allSatisfy({ $0.count <= Self.maxCellLength })
        else { return nil }
        let styles: [String] = names.indices.map { column in
            documents.allSatisfy { Double($0[column].value) != nil } ? "number" : ""
        }
        let head: [Markup] = zip(styles, names).map { "<th scope=\"col\"\(class: $0)>\($1)</th>" }
        let body: [Markup] = rows.map { row in
            let cells: [Markup] = zip(styles, row).map { "<td\(class: $0)>\($1)</td>" }
            return "<tr>\(cells)</tr>"
        }
        return "<table><thead><tr>\(head)</tr></thead><tbody>\(body)</tbody></table>"
    }

    private var fields: Markup? {
        let fields: [PrintedDocuments.Field] = printed.documents[0]
        guard fields.count >= Self.minFields, fields.allSatisfy({ $0.value.count <= Self.maxFieldLength }) else {
            return nil
        }
        let rows: [Markup] = fields.map { field in
            """
            <tr\(class: mentioned.contains(field.name[...]) ? "mentioned" : "")><th scope="row">\(field.name)</th>\
            <td>\(Markup.highlighted(field.value))</td></tr>
            """
        }
        return "<table class=\"fields\">\(rows)</table>"
    }

    /// Strings and dates lose their notation, and a date its time if that is midnight.
    private static func cell(_ value: String) -> String {
        if value.hasPrefix("ISODate('") {
            return String(value.dropFirst(9).dropLast(2)).replacing("T00:00:00.000Z", with: "")
        }
        return PrintedDocuments.unquoted(value)
    }
}
