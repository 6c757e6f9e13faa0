import LabEngine
import LabFormat

extension TrySettings {
    /// The try that a learner means by `size=8MB`, or by values without names in the order of the controls.
    ///
    /// Anything else is passed on, so that the session says what is wrong with it.
    func input(typed text: String) -> Input {
        let words = text.split(whereSeparator: \.isWhitespace).map(String.init).filter { word in
            !controls.contains { $0.unit == word || $0.initial.label == "\($0.initial.value) \(word)" }
        }
        let settings = words.enumerated().map { position, word in
            let parts = word.split(separator: "=", maxSplits: 1).map(String.init)
            let control = parts.count == 2 ? controls.first { $0.name == parts[0] } : controls.dropFirst(position).first
            guard let control, let value = parts.last else { return word }
            return "\(control.name)=\(control.option(typed: value)?.value ?? value)"
        }
        return .runTry(settings.joined(separator: " "))
    }
}

extension Control {
    /// A number counts the options of a choice, unless it could be mistaken for a value.
    fileprivate func option(typed text: String) -> Option? {
        let matches = { (spelling: String) in spelling.lowercased().filter { !$0.isWhitespace } == text.lowercased() }
        let isCounted = kind == .choice && options.allSatisfy { $0.value.first?.isNumber != true }
        let numbered = zip(1..., options).first { isCounted && $0.0 == Int(text) }?.1
        return option(text) ?? options.first { [$0.value, $0.value + unit, $0.label].contains(where: matches) }
            ?? numbered
    }
}
