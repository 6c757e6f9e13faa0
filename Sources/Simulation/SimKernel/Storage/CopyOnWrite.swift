/// A large value stored behind a reference, and copied when a shared one is changed.
///
/// A struct that holds one stays small, so the compiler generates little code to copy it. Forward to `value` with
/// `_read` and `_modify`; a plain getter would copy the whole value at each access.
package struct CopyOnWrite<Value> {
    @usableFromInline
    final class Storage {
        @usableFromInline var value: Value

        @inlinable
        init(_ value: Value) { self.value = value }
    }

    @usableFromInline var storage: Storage

    @inlinable
    package init(_ value: Value) { storage = Storage(value) }

    @inlinable
    package var value: Value {
        _read { yield storage.value }
        _modify {
            if !isKnownUniquelyReferenced(&storage) { storage = Storage(storage.value) }
            yield &storage.value
        }
    }
}

// The storage is changed only while it has a single owner.
extension CopyOnWrite: @unchecked Sendable where Value: Sendable {}
