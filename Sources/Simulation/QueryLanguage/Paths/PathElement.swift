package import BSON
import SimKernel

/// What a query path leads to: a value or nil, and the position in the outermost array along the path.
package struct PathElement {
    package let value: BSONValue?
    package let arrayOffset: Int?
}

/// How a path treats an array at its end.
package enum LeafArrays {
    /// Each element, then the array itself.
    case expanded
    /// The array alone.
    case whole
}

extension FieldPath {
    /// Calls `body` for each value that the path leads to, until it returns true.
    ///
    /// Of an array's elements only documents are followed. A numeric component can also be a position.
    ///
    /// - Returns: Whether `body` returned true.
    package func visit(_ document: BSONDocument, leaf: LeafArrays, _ body: (PathElement) -> Bool) -> Bool {
        visit(document[metered: parts[0]], at: 0, leaf: leaf, offset: nil, body)
    }

    /// - Parameter value: The value of component `index`.
    private func visit(
        _ value: BSONValue?, at index: Int, leaf: LeafArrays, offset: Int?, _ body: (PathElement) -> Bool
    ) -> Bool {
        if index == parts.count - 1 { return visitLeaf(value, leaf: leaf, offset: offset, body) }
        switch value {
        case .document(let inner):
            return visit(inner[metered: parts[index + 1]], at: index + 1, leaf: leaf, offset: offset, body)
        case .array(let elements):
            return visitElements(elements, at: index, leaf: leaf, offset: offset, body)
        default:
            return body(PathElement(value: nil, arrayOffset: offset))
        }
    }

    private func visitElements(
        _ elements: [BSONValue], at index: Int, leaf: LeafArrays, offset: Int?, _ body: (PathElement) -> Bool
    ) -> Bool {
        Self.spend(elements)
        for (position, element) in elements.enumerated() {
            guard case .document(let inner) = element else { continue }
            let next = inner[metered: parts[index + 1]]
            if visit(next, at: index + 1, leaf: leaf, offset: offset ?? position, body) { return true }
        }
        guard let position = Self.arrayIndex(parts[index + 1]), position < elements.count else { return false }
        let element = elements[position]
        // An array that is reached by position is not expanded into its elements.
        if index + 1 == parts.count - 1 { return body(PathElement(value: element, arrayOffset: offset)) }
        guard element.document != nil || element.array != nil else { return false }
        return visit(element, at: index + 1, leaf: leaf, offset: offset, body)
    }

    /// Charges for visiting the elements of a long array.
    private static func spend(_ elements: [BSONValue]) {
        if elements.count > 64 { WorkMeter.spend(elements.count / 16) }
    }

    private func visitLeaf(
        _ value: BSONValue?, leaf: LeafArrays, offset: Int?, _ body: (PathElement) -> Bool
    ) -> Bool {
        if leaf == .expanded, case .array(let elements) = value {
            Self.spend(elements)
            for (position, element) in elements.enumerated()
            where body(PathElement(value: element, arrayOffset: offset ?? position)) { return true }
        }
        return body(PathElement(value: value, arrayOffset: offset))
    }
}
