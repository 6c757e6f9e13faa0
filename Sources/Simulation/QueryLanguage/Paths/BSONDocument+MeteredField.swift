import BSON
import SimKernel

extension BSONDocument {
    /// A field's value. In a long document, finding and decoding it counts as work.
    @inline(__always)
    subscript(metered name: String) -> BSONValue? { bytes.count <= 4_096 ? self[name] : meteredField(name) }

    private func meteredField(_ name: String) -> BSONValue? {
        var name = name
        return name.withUTF8 { utf8 in
            withCursor { cursor -> BSONValue? in
                var skipped = 0
                while cursor.next() {
                    if cursor.keyEquals(utf8) {
                        WorkMeter.spend(skipped / 64 + cursor.valueBytes.count / (cursor.type == .array ? 512 : 4_096))
                        return .some(cursor.value)
                    }
                    skipped += 1
                }
                WorkMeter.spend(skipped / 64)
                return .none
            }
        }
    }
}
