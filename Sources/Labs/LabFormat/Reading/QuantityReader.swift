extension BlockReader {
    func quantity(_ fence: Fence) -> QuantityBlock? {
        guard let fields = fields(fence, of: .quantity) else { return nil }
        let value = fields.text("value")
        let label = fields.text("label")
        let unit = fields.text("unit")
        let measure = fields.text("marks")
        guard let limit = limit(fields, fence), let value, let label else { return nil }
        return QuantityBlock(
            value: value, unit: unit?.text.trimmed ?? "", label: label.text.trimmed, limit: limit,
            isMinimum: fields.entry("atLeast") != nil, measure: measure?.text, line: fence.firstLine)
    }

    private func limit(_ fields: Fields, _ fence: Fence) -> Excerpt? {
        let entries = fields.alternatives
        guard let entry = entries.first else {
            findings.report(
                .missingKey, at: fence.offset, "This `quantity` block has no limit",
                "Add `atLeast: ...` or `atMost: ...`")
            return nil
        }
        if entries.count > 1 {
            findings.report(
                .unknownKey, at: entries[1].keyOffset, "This `quantity` block has both `atLeast` and `atMost`",
                "Remove one of them")
        }
        return fields.text(entry.key)
    }
}
