import LabEngine
import LabSandbox
import LabViews

/// What a visitor asks of the page that compares shard keys.
struct KeysForm: Sendable {
    /// Empty for the bundled sample.
    let upload: String
    let options: String
    let question: KeyQuestion
    /// The row whose details are shown.
    let shown: Int?
    /// The key whose migration is played.
    let rehearsed: String?
    private let pairs: [(name: String, value: String)]

    static let optionsLabel: String = "How to read the file"

    /// The field that settles each kind of open question.
    static let labels: [UncheckedQuestion.Remedy: String] = [
        .size: sizeLabel, .order: orderLabel, .query: queryLabel, .read: optionsLabel,
    ]
    static let sizeLabel: String = "Full collection size"
    private static let orderLabel: String = "Order of arrival"
    private static let queryLabel: String = "Add a query"

    init(_ fields: FormFields) {
        func texts(_ name: String) -> [String] { fields.all(name).map(FormFields.message).filter { !$0.isEmpty } }
        upload = fields["data"] ?? ""
        options = fields.message("read")
        shown = fields.number("show")
        pairs = fields.pairs.filter { $0.name != "show" && $0.name != "rehearse" }
        rehearsed = texts("rehearse").first
        let typed = KeyQuestion(
            keys: texts("key"), queries: texts("query"), unique: texts("unique"), order: texts("order").first,
            size: texts("size").first, shards: texts("shards").first, rate: texts("rate").first,
            copySpeed: texts("speed").first)
        question = pairs.isEmpty ? SampleInvoices.question : typed
    }

    func path(showing row: Int) -> String {
        let parts = pairs.map { "\(LabAddress.encoded($0.name))=\(LabAddress.encoded($0.value))&" }
        return "\(KeysRoutes.path)?\(parts.joined())show=\(row)#key"
    }

    /// Each list ends with an empty field, so adding an entry needs no script.
    func markup(for comparison: KeyComparison?) -> Markup {
        let queries = question.queries.enumerated().map { queryField("Query \($0 + 1)", $1) }
        let unique = question.unique.enumerated().map { field("Unique index \($0 + 1)", "unique", $1) }
        let keys = question.keys.enumerated().map { field("Your key \($0 + 1)", "key", $1) }
        let names = (comparison?.fields ?? []).map { field -> Markup in "<option value=\"\(field.name)\"></option>" }
        return """
            <form action="\(url: KeysRoutes.path)#comparison" spellcheck="false" autocapitalize="off" autocomplete="off">
              <input type="hidden" name="data" value="\(upload)">
              <div class="collection">
                \(field(Self.sizeLabel, "size", question.size, hint: "e.g. 500 GB"))
                <label>\(Self.orderLabel)
                  <input name="order" list="fields" value="\(question.order ?? "")" placeholder="\(comparison?.order ?? "a field")">
                </label>
                \(field("Shards", "shards", question.shards, hint: "\(KeyComparison.Options().shards)"))
              </div>
              <datalist id="fields">\(names)</datalist>
              \(queries)
              \(queryField(Self.queryLabel, hint: #"db.c.find({ field: "$$doc.field" })"#))
              <p class="dim"><code>"$$doc.field"</code> takes its values from the file. Add your updates and deletes too.</p>
              \(unique)
              \(field("Add a unique index", "unique", hint: "field, other"))
              \(keys)
              \(field("Try another key", "key", hint: #"{ field: 1, other: "hashed" }"#))
              \(if: !upload.isEmpty, field(Self.optionsLabel + " (optional)", "read", options, hint: "dates: day-first, missing: [NA]"))
              <button class="main">Compare</button>
            </form>
            """
    }

    /// The settings of a rehearsal, with the rest of the question in hidden fields.
    func rehearsalMarkup(for key: KeyReport) -> Markup {
        let kept: KeyValuePairs<String, [String]> = [
            "data": [upload], "read": [options], "order": [question.order ?? ""], "key": question.keys,
            "query": question.queries, "unique": question.unique, "rehearse": [key.text],
        ]
        let hidden = kept.flatMap { name, values in
            values.map { value -> Markup in "<input type=\"hidden\" name=\"\(name)\" value=\"\(value)\">" }
        }
        return """
            <form id="rehearse" class="card" action="\(url: KeysRoutes.path)#comparison" autocomplete="off">
              <h2>Rehearse the migration <span class="dim">to the selected key, from one shard</span></h2>
              \(hidden)
              \(field("Size", "size", question.size, hint: "e.g. 500 GB"))
              \(field("Number of shards", "shards", question.shards, hint: "\(KeyComparison.Options().shards)"))
              \(field("Copying, MB/s", "speed", question.copySpeed, hint: "\(RehearsalPlan.defaultCopySpeed)"))
              \(field("Each query, req/s", "rate", question.rate, hint: "\(RehearsalPlan.defaultRate)"))
              <button class="main">Rehearse</button>
              <p class="dim" role="status"></p>
            </form>
            """
    }

    private func queryField(_ label: String, _ value: String = "", hint: String = "") -> Markup {
        let rows = min(1 + value.utf8.count / 32, 8)
        return
            "<label>\(label) <textarea name=\"query\" rows=\"\(rows)\" placeholder=\"\(hint)\">\(value)</textarea></label>"
    }

    private func field(_ label: String, _ name: String, _ value: String? = nil, hint: String = "") -> Markup {
        "<label>\(label) <input name=\"\(name)\" value=\"\(value ?? "")\" placeholder=\"\(hint)\"></label>"
    }
}
