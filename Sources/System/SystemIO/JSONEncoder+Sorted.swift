package import Foundation

extension JSONEncoder {
    /// Sorts keys, so that equal values give equal bytes in every process.
    package static func sorted(isIndented: Bool = false) -> JSONEncoder {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        if isIndented { encoder.outputFormatting.insert(.prettyPrinted) }
        return encoder
    }
}
