package import LabFormat

/// A declared value for each control of a step.
package struct TrySettings: Sendable, Hashable {
    package let controls: [Control]
    private let row: String?
    /// One for each control.
    package var chosen: [Control.Option]

    package init(defaultsOf block: ControlsBlock) {
        controls = block.controls
        row = block.row
        chosen = block.controls.map(\.initial)
    }

    /// The input that tries these settings.
    package var input: Input { .runTry(words.joined(separator: " ")) }
    var words: [String] { zip(controls, chosen).map { "\($0.name)=\($1.value)" } }

    /// The code by which the lab calls these settings, if it has one.
    package var code: String? { row.map(inserted) }

    /// "Round robin, 6 servers"
    package var summary: String {
        code
            ?? zip(controls, chosen).map { control, option -> String in
                guard case .slider = control.kind else { return option.label }
                let figure: String = QuantityText.joined(option.label, unit: control.unit)
                // A symbol such as "ms" does not say which setting it is, nor does a unit that two sliders have.
                let isClear: Bool = control.unit.count > 3 && controls.count { $0.unit == control.unit } == 1
                return isClear ? figure : "\(control.name) \(control.unit.count > 3 ? option.label : figure)"
            }.joined(separator: ", ")
    }

    /// The text with the value of each control in place of its `${name}`.
    package func inserted(into text: String) -> String { Substitution(controls, chosen: chosen).text(text) }

    /// Applies words such as `servers=6`; returns the problem with the first that is not valid.
    mutating func apply(_ text: String) -> String? {
        for word in text.split(whereSeparator: \.isWhitespace) {
            let name = String(word.prefix { $0 != "=" })
            guard let index = controls.firstIndex(where: { $0.name == name }) else {
                return "There is no control \"\(Self.shortened(name))\". Example: \(input.line())"
            }
            let value = String(word.dropFirst(name.count + 1))
            guard let option = controls[index].option(value) else {
                return "\"\(Self.shortened(value))\" is not a valid value for \(name). "
                    + "Valid values: \(controls[index].validValues)."
            }
            chosen[index] = option
        }
        return nil
    }

    private static func shortened(_ text: String) -> String {
        String(String.UnicodeScalarView(text.unicodeScalars.prefix(40)))
    }
}
