import BSON

extension BSONValue {
    /// The value with its numbers rounded to three decimals, or four if they are below 1.
    var withRoundedFigures: BSONValue {
        switch self {
        case .double(let number): .double(Self.rounded(figure: number))
        case .array(let values): .array(values.map(\.withRoundedFigures))
        case .document(let fields): .document(BSONDocument(fields.map { ($0.key, $0.value.withRoundedFigures) }))
        default: self
        }
    }

    /// A fraction keeps more decimals if it would otherwise round to 0 or 1, which mean "none" and "all".
    private static func rounded(figure: Double) -> Double {
        guard abs(figure) < 1e9 else { return figure }
        guard abs(figure) < 1 else { return (figure * 1e3).rounded() / 1e3 }
        for scale in [1e4, 1e6, 1e8] {
            let rounded = (figure * scale).rounded() / scale
            if rounded != 0, abs(rounded) != 1 { return rounded }
        }
        return figure
    }
}
