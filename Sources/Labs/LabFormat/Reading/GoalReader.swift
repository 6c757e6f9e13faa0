extension BlockReader {
    func goal(_ fence: Fence, _ info: BlockInfo) -> GoalBlock? {
        guard let fields = fields(fence, of: .goal) else { return nil }
        let value = fields.text("value")
        let better = fields.choice("better", of: GoalBlock.Better.self)
        let unit: String = fields.text("unit")?.text.trimmed ?? ""
        let par = self.par(fields)
        guard let value, let better else { return nil }
        return GoalBlock(
            title: info.title?.text ?? "", points: info.points ?? 0, declaredPoints: info.points, value: value,
            better: better, par: par, unit: unit, line: fence.firstLine)
    }

    private func par(_ fields: Fields) -> Double? {
        guard let text = fields.text("par") else { return nil }
        if let number = fields.number(text, of: "par") { return number }
        findings.report(
            .value, at: text.offset, "`par` must be a non-negative number, not `\(text.text)`",
            "Write it in digits, without its unit")
        return nil
    }
}
