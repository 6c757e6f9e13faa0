extension BSONDocument {
    /// The first field with this name.
    ///
    /// Setting replaces in place or appends; setting `nil` removes. Other fields keep their order.
    package subscript(key: String) -> BSONValue? {
        get {
            var name = key
            return name.withUTF8 { utf8 in
                withCursor { cursor -> BSONValue? in cursor.find(utf8) ? .some(cursor.value) : .none }
            }
        }
        set { replace(key, newValue) }
    }

    package func contains(_ key: String) -> Bool { elementRange(key) != nil }

    /// Whether a field has the same type and bytes in both, or is missing in both.
    package func agrees(with other: BSONDocument, on key: String) -> Bool {
        var name = key
        return name.withUTF8 { utf8 in
            withCursor { mine in
                other.withCursor { theirs in
                    guard mine.find(utf8) else { return !theirs.find(utf8) }
                    return theirs.find(utf8) && mine.type == theirs.type
                        && mine.valueBytes.elementsEqual(theirs.valueBytes)
                }
            }
        }
    }

    /// The value at a path through documents only, not arrays; `nil` for an empty path.
    package func value(at path: [String]) -> BSONValue? {
        guard let head = path.first, let value = self[head] else { return nil }
        if path.count == 1 { return value }
        return value.document?.value(at: Array(path.dropFirst()))
    }

    /// A copy with `key` set, or removed for `nil`.
    package func setting(_ key: String, _ value: BSONValue?) -> BSONDocument {
        var copy = self
        copy[key] = value
        return copy
    }

    private mutating func replace(_ key: String, _ value: BSONValue?) {
        guard let range = elementRange(key) else {
            if let value { append(key, value) }
            return
        }
        replaceElement(range, key, value)
    }

    /// The field's range in `bytes`, from its type byte to the end of its value.
    private func elementRange(_ key: String) -> Range<Int>? {
        var name = key
        return name.withUTF8 { utf8 in
            withCursor { cursor in
                var start = cursor.position
                while cursor.next() {
                    if cursor.keyEquals(utf8) { return start..<cursor.position }
                    start = cursor.position
                }
                return nil
            }
        }
    }
}
