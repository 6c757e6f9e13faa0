/// An input's value for display: long lists are truncated, similar documents become a table, a query plan shows all its
/// stages, and the cluster time is omitted from replies. `print(value)` shows mongosh's form.
package enum Brief: Sendable, Hashable {
    /// Text without a trailing newline. `hasCut` is true if a list in it was truncated.
    case text(String, hasCut: Bool)
    indirect case table(ListTable)

    /// The maximum number of items shown for a list of documents or long strings.
    static let longItems = 20
    /// The maximum number of items shown for a list of numbers and short strings, which share lines.
    static let shortItems = 100

    /// The fields at the end of every cluster reply, which are not shown.
    static let hidden: Set<String> = ["$clusterTime", "operationTime"]

    /// How many elements are shown.
    static func count(of values: [Value]) -> Int {
        guard values.count > longItems else { return values.count }
        let areShort = values.prefix(shortItems).allSatisfy { value in
            switch value {
            case .object: false
            case .string(let text): text.utf8.count <= 16
            default: true
            }
        }
        return min(values.count, areShort ? shortItems : longItems)
    }
}

extension PropertyMap {
    /// How many fields are shown: all, unless the keys are consecutive indexes, as in `insertedIds`.
    var briefCount: Int {
        count > Brief.longItems && Self.arrayIndex(keys[count - 1]) == count - 1 ? Brief.longItems : count
    }
}

extension Machine {
    /// The brief form of an input's value; nil if it does not differ from the full text.
    mutating func brief(of value: Value, whole: String) throws(Interruption) -> Brief? {
        guard case .object(let reference) = value, captions[reference] == nil else { return nil }
        if lastReply?.reference == reference, whole.utf8.contains(0x0A), let sentence = lastReply?.sentence {
            return .text(sentence, hasCut: false)
        }
        var ending = ""
        var shown = value
        var wideTable: ListTable?
        switch state.heap[reference] {
        case .array:
            let lines = whole.utf8.count { $0 == 0x0A } + 1
            guard let (table, isWide) = try table(of: value), table.rows.count + 2 < lines else { break }
            guard isWide else { return .table(table) }
            wideTable = table
        case .document, .lazyDocument: break
        case .cursor:
            guard let page = shownPage else { return nil }
            shown = page
            if whole.hasSuffix(Self.moreHint) { ending = Self.moreHint }
        default: return nil
        }
        var inspector = Inspector(limitBytes: limits.outputBytes)
        inspector.isBrief = true
        if isPlan(value) { inspector.depthLimit = Inspector.planDepthLimit }
        let text = inspector.text(of: shown, level: 0, in: &self) + ending
        if var table = wideTable {
            table.fallback = .text(text, hasCut: inspector.hasCut)
            return .table(table)
        }
        return text == whole ? nil : .text(text, hasCut: inspector.hasCut)
    }
}
