import BSON

/// The large values that a loop has read from documents, so that it does not decode them again for each element.
final class PathCache {
    private var entries: [(document: BSONDocument, path: FieldPath, value: BSONValue)] = []
    private var heldBytes: Int = 0

    private static let minBytes: Int = 256
    private static let maxEntries: Int = 32

    func value(at path: FieldPath, in document: BSONDocument) -> BSONValue? {
        guard document.bytes.count >= Self.minBytes else { return path.value(in: document) }
        for entry in entries where entry.document.sharesMemory(with: document) && entry.path == path {
            return entry.value
        }
        guard let value = path.value(in: document) else { return nil }
        let bytes = value.memoryBytes
        guard bytes >= Self.minBytes else { return value }
        if entries.count == Self.maxEntries || heldBytes > ValueLimits.bytes { (entries, heldBytes) = ([], 0) }
        entries.append((document, path, value))
        heldBytes += bytes + document.bytes.count
        return value
    }
}

extension BSONDocument {
    fileprivate func sharesMemory(with other: BSONDocument) -> Bool {
        bytes.withUnsafeBytes { own in other.bytes.withUnsafeBytes { $0.baseAddress == own.baseAddress } }
    }
}
