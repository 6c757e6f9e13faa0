/// The texts that stand for an empty cell.
struct MissingValues {
    private let texts: Set<String>
    private let maxBytes: Int

    init(_ texts: [String]) {
        self.texts = Set(texts)
        maxBytes = texts.map(\.utf8.count).max() ?? 0
    }

    func contains(_ value: ValueBytes) -> Bool {
        value.isEmpty || (value.count <= maxBytes && texts.contains(value.text))
    }
}
