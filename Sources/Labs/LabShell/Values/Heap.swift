/// A shell's objects by index. A copy has the same objects with the same identities.
struct Heap: Sendable {
    private var cells: [HeapObject] = []
    private var firstFree: Int?
    /// Cells in use.
    private(set) var count = 0
    /// Counts changes of objects that earlier inputs made, and objects that reuse the cell of one.
    private(set) var changes = 0
    /// The number of cells when the last input ended; those beyond belong to the current one.
    private var keptCells: Int { wasInUse.count }
    /// Counts assignments to objects that earlier inputs made. Reading a cursor or a reply is none.
    private(set) var assignments = 0
    /// Which cells were in use when the last input ended.
    private var wasInUse: [Bool] = []
    /// Inside `fork` and `start`, the state of cursors before they were read from the copy of the cluster.
    private var cursorsBefore: [Reference: HeapObject]?
    /// Bytes that were added since `measuredBytes` was set, with those of values that nothing refers to any more.
    private(set) var grownBytes = 0
    private(set) var measuredBytes = 0
    /// Bytes that writes have copied because there was another reference, or no room. Each input copies what it changes once,
    /// since the state before it is kept for undo.
    private(set) var copiedBytes = 0
    var unsharedStrings = UnsharedStrings()
    /// An upper bound of the memory of all objects.
    var bytes: Int { measuredBytes + grownBytes }

    subscript(reference: Reference) -> HeapObject {
        get { cells[reference.index] }
        set {
            note(reference)
            // An open cursor is set for each document that is read; its batches are counted as they arrive.
            if case .cursor(let cursor) = newValue, cursor.id != nil {} else { grownBytes += newValue.bytes }
            cells[reference.index] = newValue
        }
    }

    private mutating func note(_ reference: Reference) {
        if reference.index < keptCells {
            changes += 1
            switch cells[reference.index] {
            case .cursor, .lazyDocument: break
            default: if wasInUse[reference.index] { assignments += 1 }
            }
        }
        if cursorsBefore != nil, case .cursor = cells[reference.index], cursorsBefore?[reference] == nil {
            cursorsBefore?[reference] = cells[reference.index]
        }
    }

    /// Begins to remember cursors that are read; returns what an outer fork has remembered.
    mutating func rememberCursors() -> [Reference: HeapObject]? {
        defer { cursorsBefore = [:] }
        return cursorsBefore
    }

    /// Restores cursors that were read from a copy of the cluster, where their server's side has ended.
    mutating func restoreCursors(outer: [Reference: HeapObject]?) {
        for (reference, cursor) in cursorsBefore ?? [:] { cells[reference.index] = cursor }
        cursorsBefore = outer
    }

    mutating func allocate(_ object: HeapObject) -> Reference {
        count += 1
        grownBytes += object.bytes
        if let index = firstFree, case .free(let next) = cells[index] {
            firstFree = next
            cells[index] = object
            return Reference(index: index)
        }
        cells.append(object)
        return Reference(index: cells.count - 1)
    }

    /// Begins to count changes of the present objects.
    mutating func settle(inUse: [Bool]? = nil) { wasInUse = inUse ?? Array(repeating: true, count: cells.count) }

    /// Frees an object that nothing refers to.
    mutating func release(_ reference: Reference) {
        cells[reference.index] = .free(next: firstFree)
        firstFree = reference.index
        count -= 1
    }

    /// Changes an array in place, which copies nothing: it leaves its cell meanwhile. A caller must hold no copy of it,
    /// such as the subject of a `switch`.
    mutating func withArray<T>(_ reference: Reference, _ body: (inout ArrayElements) -> T) -> T? {
        guard var elements = takeArray(reference) else { return nil }
        let (capacity, address) = (elements.capacity, elements.address)
        let result = body(&elements)
        grownBytes += max(0, elements.capacity - capacity) * MemoryLayout<Value>.stride
        if elements.address != address { copiedBytes += elements.count * MemoryLayout<Value>.stride }
        cells[reference.index] = .array(elements)
        return result
    }

    /// The same for an object's fields.
    mutating func withFields<T>(_ reference: Reference, _ body: (inout PropertyMap) -> T) -> T? {
        let isError = if case .error = cells[reference.index] { true } else { false }
        guard var fields = takeFields(reference) else { return nil }
        let (count, address) = (fields.count, fields.address)
        let result = body(&fields)
        grownBytes += max(0, fields.count - count) * HeapObject.fieldBytes
        if fields.address != address { copiedBytes += fields.count * HeapObject.fieldBytes }
        cells[reference.index] = isError ? .error(fields) : .document(fields)
        return result
    }

    /// The same for a scope.
    mutating func withScope<T>(_ reference: Reference, _ body: (inout Scope) -> T) -> T? {
        guard var scope = takeScope(reference) else { return nil }
        let result = body(&scope)
        cells[reference.index] = .scope(scope)
        return result
    }

    /// The same for a `Map` or a `Set`.
    mutating func withEntries<T>(_ reference: Reference, _ body: (inout MapEntries) -> T) -> T? {
        let isSet = if case .set = cells[reference.index] { true } else { false }
        guard var entries = takeEntries(reference) else { return nil }
        let (count, address) = (entries.count, entries.address)
        let result = body(&entries)
        grownBytes += max(0, entries.count - count) * HeapObject.entryBytes
        if entries.address != address { copiedBytes += entries.count * HeapObject.entryBytes }
        cells[reference.index] = isSet ? .set(entries) : .map(entries)
        return result
    }

    /// Stores a converted field of a lazy document; returns how many it has.
    mutating func keep(_ value: Value, as name: String, of reference: Reference) -> Int {
        guard var lazy = takeLazyDocument(reference) else { return 0 }
        lazy.known[name] = value
        cells[reference.index] = .lazyDocument(lazy)
        return lazy.known.count
    }

    /// Frees all objects that can't be reached from the roots. O(cells).
    mutating func reclaim(roots: [Reference]) {
        var marked = [Bool](repeating: false, count: cells.count)
        var open = roots
        while let reference = open.popLast() {
            guard !marked[reference.index] else { continue }
            marked[reference.index] = true
            cells[reference.index].forEachReference { open.append($0) }
        }
        while let last = marked.last, !last {
            marked.removeLast()
            cells.removeLast()
        }
        settle(inUse: marked)
        firstFree = nil
        count = 0
        for index in cells.indices.reversed() {
            if marked[index] {
                count += 1
            } else {
                cells[index] = .free(next: firstFree)
                firstFree = index
            }
        }
    }
}

extension Heap {
    /// Notes a text that a variable, a field or an element now holds.
    mutating func hold(_ value: Value) {
        guard case .string(let text) = value else { return }
        grownBytes += text.utf8.count
        unsharedStrings.remove(text.utf8.count)
    }

    mutating func hold(bytes: Int) { grownBytes += bytes }

    /// Notes that a text was copied to be changed.
    mutating func noteCopy(_ bytes: Int) { copiedBytes += bytes }

    /// The memory of the cells, which the first change after a copy of the heap copies.
    var cellBytes: Int { cells.count * MemoryLayout<HeapObject>.stride }

    /// Notes that a text is no longer held.
    mutating func release(_ value: Value) { grownBytes -= value.textBytes }

    /// Sets `measuredBytes` to the memory of all objects. O(cells and their contents).
    mutating func measure() {
        var texts = SharedTexts()
        measuredBytes = cells.reduce(0) { $0 + $1.bytes(&texts) }
        grownBytes = 0
    }

    /// Measures if much may have been counted that nothing refers to any more.
    mutating func measureIfUncertain() { if grownBytes > 32 << 20 { measure() } }

    // Each of these returns the only reference to the contents, since all others end with the call.

    private mutating func take(_ reference: Reference) -> HeapObject {
        note(reference)
        var object = HeapObject.free(next: nil)
        swap(&object, &cells[reference.index])
        return object
    }

    private mutating func takeArray(_ reference: Reference) -> ArrayElements? {
        guard case .array = cells[reference.index], case .array(let elements) = take(reference) else { return nil }
        return elements
    }

    private mutating func takeFields(_ reference: Reference) -> PropertyMap? {
        switch cells[reference.index] {
        case .document, .error: break
        default: return nil
        }
        switch take(reference) {
        case .document(let fields), .error(let fields): return fields
        default: return nil
        }
    }

    private mutating func takeScope(_ reference: Reference) -> Scope? {
        guard case .scope = cells[reference.index], case .scope(let scope) = take(reference) else { return nil }
        return scope
    }

    private mutating func takeEntries(_ reference: Reference) -> MapEntries? {
        switch cells[reference.index] {
        case .map, .set: break
        default: return nil
        }
        switch take(reference) {
        case .map(let entries), .set(let entries): return entries
        default: return nil
        }
    }

    private mutating func takeLazyDocument(_ reference: Reference) -> LazyDocument? {
        guard case .lazyDocument = cells[reference.index] else { return nil }
        var object = HeapObject.free(next: nil)
        swap(&object, &cells[reference.index])
        guard case .lazyDocument(let lazy) = object else { return nil }
        return lazy
    }
}

extension HeapObject {
    /// Visits every object that this one refers to.
    func forEachReference(_ body: (Reference) -> Void) {
        func visit(_ value: Value) { if case .object(let reference) = value { body(reference) } }
        switch self {
        case .document(let fields), .error(let fields): fields.values.forEach(visit)
        case .lazyDocument(let lazy): lazy.known.values.forEach(visit)
        case .array(let values): values.forEach(visit)
        case .set(let set): set.keys.forEach(visit)
        case .map(let map):
            map.keys.forEach(visit)
            map.values.forEach(visit)
        case .function(let closure): body(closure.scope)
        case .method(_, let receiver): visit(receiver)
        case .scope(let scope):
            for binding in scope.bindings { visit(binding.value) }
            if let parent = scope.parent { body(parent) }
        case .cursor(let cursor): cursor.transforms.forEach(visit)
        case .bulk(let bulk): for part in [bulk.collection, bulk.operations] { visit(.object(part)) }
        case .bulkSelection(let selection): visit(.object(selection.bulk))
        case .date, .bson, .regularExpression, .database, .collection, .namespace, .explainable, .free: break
        case .linkedDatabase, .linkedCollection, .session, .connection: break
        }
    }
}
