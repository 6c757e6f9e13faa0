import SimKernel

extension Machine {
    /// A value on one line of at most 60 characters, for messages.
    func describe(_ value: Value) -> String {
        var copy = self
        let text = Inspector.text(of: value.shortened(to: 4_096), in: &copy, limitBytes: 65_536)
        meter.spend(text.utf8.count / 128)
        let line = text.split(separator: "\n").map { $0.drop { $0 == " " } }.joined(separator: " ")
        return line.count > 60 ? line.prefix(57) + "..." : line
    }
}
