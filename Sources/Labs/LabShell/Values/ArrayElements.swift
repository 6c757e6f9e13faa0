/// The elements of a JavaScript array. Adding and removing at either end takes constant time on average.
struct ArrayElements: RandomAccessCollection, MutableCollection, RangeReplaceableCollection, Sendable {
    /// `start` unused slots, followed by the elements.
    private var storage: [Value]
    private var start = 0

    init() { storage = [] }

    init(_ values: [Value]) { storage = values }

    var startIndex: Int { 0 }
    var endIndex: Int { storage.count - start }

    subscript(index: Int) -> Value {
        get { storage[start + index] }
        set { storage[start + index] = newValue }
    }

    /// All elements as an array, which shares their memory unless elements were removed at the front.
    var all: [Value] { start == 0 ? storage : Array(storage[start...]) }

    /// The number of allocated slots.
    var capacity: Int { storage.capacity }

    /// The address of the storage, to detect copies.
    var address: UInt { storage.withUnsafeBufferPointer { UInt(bitPattern: $0.baseAddress) } }

    mutating func append(_ value: Value) { storage.append(value) }

    mutating func append(contentsOf values: some Sequence<Value>) { storage.append(contentsOf: values) }

    mutating func removeFirst() -> Value {
        let first = storage[start]
        storage[start] = .undefined
        start += 1
        if start > storage.count / 2 {
            storage.removeFirst(start)
            start = 0
        }
        return first
    }

    mutating func replaceSubrange<New: Collection>(_ range: Range<Int>, with values: New) where New.Element == Value {
        if range == 0..<0, !isEmpty, !values.isEmpty {
            prepend(values)
        } else {
            storage.replaceSubrange(range.lowerBound + start..<range.upperBound + start, with: values)
        }
    }

    /// Doubles the storage when the unused slots at the front run out.
    private mutating func prepend(_ values: some Collection<Value>) {
        if start < values.count {
            let free = count + values.count
            storage.insert(contentsOf: repeatElement(.undefined, count: free), at: 0)
            start += free
        }
        start -= values.count
        for (offset, value) in values.enumerated() { storage[start + offset] = value }
    }
}
