package import BSON
import SimKernel

/// A document's values at the paths of a compound key, one row per combination of array elements.
///
/// Paths through the same array visit its elements together. A missing field is null, and an empty array at a path's end is
/// `undefined`, as in the server's index keys.
package struct KeyRows {
    package private(set) var rows: [[BSONValue]] = []
    /// For each path, a bit mask of the components that are arrays.
    package private(set) var arrays: [UInt32]
    /// The size of the rows after the first, each of which repeats the values outside of the array.
    private var repeatedBytes = 0

    /// - Throws: CannotIndexParallelArrays (171) for paths through two different arrays, and 16746 where a number in a path
    ///   is both a position and a field's name.
    package init(_ paths: [[String]], of document: BSONDocument) throws(CommandError) {
        arrays = Array(repeating: 0, count: paths.count)
        try expand(paths, paths.map { State(value: .document(document), rest: $0[...]) })
        if repeatedBytes > 1 << 16 { WorkMeter.spend(repeatedBytes / 64) }
    }

    package var hasArrays: Bool { arrays.contains { $0 != 0 } }

    /// The value at a path that enters arrays only by position, such as `a.0`; null if it is missing.
    static func value(at path: [String], of document: BSONDocument) -> BSONValue {
        var state = State(value: .document(document), rest: path[...])
        return (try? state.advance()) == nil ? .null : state.value
    }

    /// A position within a path: the value there, and the remaining components.
    fileprivate struct State {
        var value: BSONValue
        var rest: ArraySlice<String>

        /// Follows the path up to its end or the next array whose elements must be visited.
        mutating func advance() throws(CommandError) {
            while let name = rest.first {
                switch value {
                case .document(let inner): value = inner[name] ?? .null
                case .array(let elements):
                    guard let position = FieldPath.arrayIndex(name), position < elements.count else { return }
                    if elements.contains(where: { $0.document?.contains(name) == true }) {
                        throw .ambiguousFieldName(name, in: elements)
                    }
                    value = elements[position]
                default:
                    value = .null
                    rest = rest.suffix(0)
                    return
                }
                rest = rest.dropFirst()
            }
        }
    }

    private mutating func expand(_ paths: [[String]], _ given: [State], fixed: Set<Int> = []) throws(CommandError) {
        var states = given
        for index in states.indices where !fixed.contains(index) { try states[index].advance() }
        let open = states.indices.filter { !fixed.contains($0) && states[$0].value.array != nil }
        guard let first = open.first, let elements = states[first].value.array else {
            if !rows.isEmpty {
                repeatedBytes += states.reduce(0) { $0 + $1.value.memoryBytes }
                try ValueLimits.check(bytes: repeatedBytes)
            }
            rows.append(states.map(\.value))
            return
        }
        let prefix = paths[first][..<states[first].rest.startIndex]
        for index in open {
            guard paths[index][..<states[index].rest.startIndex] == prefix else {
                throw CommandError(
                    .cannotIndexParallelArrays,
                    "cannot index parallel arrays [\(paths[index][states[index].rest.startIndex - 1])] "
                        + "[\(paths[first][states[first].rest.startIndex - 1])]")
            }
            let component = states[index].rest.startIndex - 1
            if component < 32 { arrays[index] |= 1 << UInt32(component) }
        }
        for element in elements.isEmpty ? [.undefined] : elements {
            var next = states
            var done = fixed
            for index in open {
                next[index].value = element
                if next[index].rest.isEmpty { done.insert(index) } else { next[index].enter(element) }
            }
            try expand(paths, next, fixed: done)
        }
    }
}

extension KeyRows.State {
    /// Continues in an array's element, which has fields only if it is a document.
    fileprivate mutating func enter(_ element: BSONValue) {
        if case .document = element { return }
        value = .null
        rest = rest.suffix(0)
    }
}
