/// MongoDB Extended JSON v2: text for every BSON value.
package enum ExtendedJSON {
    /// The form that keeps every type.
    package static func canonical(_ value: BSONValue) -> String {
        var writer = ExtendedJSONWriter(isRelaxed: false)
        writer.write(value)
        return String(decoding: writer.bytes, as: UTF8.self)
    }

    /// The human-readable form: plain numbers, and dates of the years 1970 to 9999 as ISO 8601.
    package static func relaxed(_ value: BSONValue) -> String {
        var writer = ExtendedJSONWriter(isRelaxed: true)
        writer.write(value)
        return String(decoding: writer.bytes, as: UTF8.self)
    }

    /// Reads either form.
    ///
    /// Throws `syntax` with the offset of the first invalid byte, and `tooDeep` beyond 100 levels.
    package static func parse(_ text: String) throws(BSONError) -> BSONValue {
        try Array(text.utf8).withUnsafeBufferPointer { (bytes) throws(BSONError) -> BSONValue in
            var reader = JSONReader(bytes)
            return try reader.readAll()
        }
    }
}
