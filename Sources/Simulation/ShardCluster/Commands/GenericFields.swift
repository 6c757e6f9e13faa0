import BSON

/// The generic fields that a command contains, found in one pass over its field names so that absent fields need no
/// further lookup.
struct GenericFields: OptionSet {
    let rawValue: UInt8

    /// A read or write concern, or a read preference.
    static let concern = GenericFields(rawValue: 1)
    /// A session, or a field that requires one.
    static let session = GenericFields(rawValue: 2)
    static let timeLimit = GenericFields(rawValue: 4)

    init(rawValue: UInt8) { self.rawValue = rawValue }

    init(_ command: BSONDocument) {
        self = command.withCursor { cursor in
            var found: GenericFields = []
            while cursor.next() {
                // The first byte rules out most fields.
                switch cursor.keyBytes.first {
                case UInt8(ascii: "w"), UInt8(ascii: "r"), UInt8(ascii: "$"):
                    if cursor.keyEquals("writeConcern") || cursor.keyEquals("readConcern")
                        || cursor.keyEquals("$readPreference")
                    {
                        found.insert(.concern)
                    }
                case UInt8(ascii: "l"), UInt8(ascii: "t"), UInt8(ascii: "a"), UInt8(ascii: "s"):
                    if cursor.keyEquals("lsid") || cursor.keyEquals("txnNumber") || cursor.keyEquals("autocommit")
                        || cursor.keyEquals("startTransaction")
                    {
                        found.insert(.session)
                    }
                case UInt8(ascii: "m"):
                    if cursor.keyEquals("maxTimeMS") { found.insert(.timeLimit) }
                default: break
                }
            }
            return found
        }
    }
}
