import Foundation

/// The size of an SVG, from the attributes of its root element.
enum SVGSize {
    private static let pixelsPerUnit: [String: Double] = [
        "": 1, "px": 1, "pt": 96.0 / 72, "pc": 16, "in": 96, "cm": 96 / 2.54, "mm": 96 / 25.4, "em": 16, "ex": 8,
    ]

    /// In CSS pixels. The `viewBox` supplies a width or height that is missing or a percentage.
    static func of(_ attributes: [XMLScanner.Attribute]) -> (width: Int, height: Int)? {
        func value(_ name: String) -> String {
            String(decoding: attributes.first { $0.name == name }?.value.prefix(200) ?? [], as: UTF8.self)
        }
        var (width, height) = (length(value("width")), length(value("height")))
        let box: [Double] = value("viewBox").split { $0 == "," || $0.isWhitespace }.compactMap { Double($0) }
        if box.count == 4, box[2] > 0, box[3] > 0 {
            let ratio = box[2] / box[3]
            width = width ?? height.map { $0 * ratio } ?? box[2]
            height = height ?? width.map { $0 / ratio }
        }
        guard let width, let height, width.isFinite, height.isFinite else { return nil }
        return (pixels(width), pixels(height))
    }

    private static func length(_ text: String) -> Double? {
        let text = text.trimmed.lowercased()
        let unit = text.last?.isLetter == true ? String(text.suffix(2)) : ""
        guard let number = Double(text.dropLast(unit.count)), number > 0 else { return nil }
        return pixelsPerUnit[unit].map { $0 * number }
    }

    private static func pixels(_ length: Double) -> Int { Int(min(max(length.rounded(), 1), 1e9)) }
}
