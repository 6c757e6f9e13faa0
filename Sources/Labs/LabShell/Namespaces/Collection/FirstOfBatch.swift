import BSON

extension BSONDocument {
    /// The first document of a find's reply, read in place to avoid copying the batch.
    var firstOfBatch: BSONValue? {
        withCursor { reply in
            guard reply.seek("cursor"), reply.type == .document else { return nil }
            var body = reply.nested
            guard body.seek("firstBatch"), body.type == .array else { return nil }
            var batch = body.nested
            return batch.next() ? batch.value : nil
        }
    }
}

extension BSONCursor {
    /// Advances to a field; false if there is none.
    fileprivate mutating func seek(_ name: String) -> Bool {
        while next() {
            if key == name { return true }
        }
        return false
    }
}
