import BSON

/// A BSON document whose fields are converted to values when they are first read.
struct LazyDocument: Sendable {
    let document: BSONDocument
    /// Converts 64-bit integers to numbers.
    let plain: Bool
    /// The fields read so far. They may have been changed since, so they take precedence over `document`.
    var known = PropertyMap()

    /// The field of that name; the last one if there are several.
    func field(_ name: String) -> BSONValue? {
        var name = name
        return name.withUTF8 { utf8 in
            document.withCursor { cursor in
                var found: BSONValue?
                while cursor.next() {
                    if cursor.keyEquals(utf8) { found = cursor.value }
                }
                return found
            }
        }
    }
}
