import BSON
import SimKernel

/// `$bucket` and `$sortByCount`, translated into `$group` and `$sort`.
enum StageSugar {
    private static let fieldText =
        "the sortByCount field must be defined as a $-prefixed path or an expression inside an object"

    static func sortByCount(_ operand: BSONValue, variables: [String]) throws(CommandError) -> [Stage] {
        switch operand {
        case .string(let text):
            guard FieldNames.startsWithDollar(text) else { throw .location(40148, fieldText) }
        case .document(let document):
            guard FieldNames.startsWithDollar(document.firstKey ?? "") else { throw .location(40147, fieldText) }
        default: throw .location(40149, "the sortByCount field must be specified as a string or as an object")
        }
        let id = try Expression(parsing: operand, variables: variables)
        let count = try Accumulator(name: "count", ["$sum": 1], variables: [])
        return [.group(GroupStage(id: id, accumulators: [count])), .sort(try SortPattern(["count": -1]))]
    }

    static func bucket(_ operand: BSONValue, variables: [String], _ collation: Collation) throws(CommandError)
        -> [Stage]
    {
        guard let document = operand.document else {
            throw .location(40201, "Argument to $bucket stage must be an object, but found type: \(operand.typeName).")
        }
        for (key, _) in document where !["groupBy", "boundaries", "default", "output"].contains(key) {
            throw .location(40197, "Unrecognized option to $bucket: \(key).")
        }
        guard let groupBy = document["groupBy"], let bounds = document["boundaries"] else {
            throw .location(40198, "$bucket requires 'groupBy' and 'boundaries' to be specified.")
        }
        guard groupBy.document != nil || groupBy.string.map(FieldNames.startsWithDollar) == true else {
            throw .location(
                40202,
                "The $bucket 'groupBy' field must be defined as a $-prefixed path or an expression, but found: \(groupBy.serverText)."
            )
        }
        guard let boundaries = bounds.array else {
            throw .location(
                40200, "The $bucket 'boundaries' field must be an array, but found type: \(bounds.typeName).")
        }
        guard boundaries.count >= 2 else {
            throw .location(
                40192,
                "The $bucket 'boundaries' field must have at least 2 values, but found \(boundaries.count) value(s).")
        }
        for boundary in boundaries where try Expression(parsing: boundary, variables: variables).readsDocument {
            throw .location(
                40191,
                "The $bucket 'boundaries' field must be an array of constant values, but found value: \(boundary.serverText)."
            )
        }
        for (low, high) in zip(boundaries, boundaries.dropFirst()) {
            guard low.type.canonicalOrder == high.type.canonicalOrder else {
                throw .location(
                    40193,
                    "All values in the 'boundaries' option to $bucket must have the same type. Found conflicting types \(low.typeName) and \(high.typeName)."
                )
            }
            guard collation.compare(low, high) < 0 else {
                throw .location(
                    40194, "The 'boundaries' option to $bucket must be sorted, but elements are not in ascending order."
                )
            }
        }
        if let other = document["default"], let low = boundaries.first, let high = boundaries.last,
            collation.compare(other, low) >= 0, collation.compare(other, high) < 0
        {
            throw .location(
                40199,
                "The $bucket 'default' field must be less than the lowest boundary or greater than or equal to the highest boundary."
            )
        }
        if let output = document["output"], output.document == nil {
            throw .location(
                40196, "The $bucket 'output' field must be an object, but found type: \(output.typeName).")
        }
        let id = try bucketID(groupBy, boundaries, document["default"], variables)
        var accumulators: [Accumulator] = []
        for (name, value) in document["output"]?.document ?? ["count": ["$sum": 1]] {
            accumulators.append(try Accumulator(name: name, value, variables: variables))
        }
        return [.group(GroupStage(id: id, accumulators: accumulators)), .sort(try SortPattern(["_id": 1]))]
    }

    /// An expression for the lower bound of a value's bucket.
    private static func bucketID(
        _ groupBy: BSONValue, _ boundaries: [BSONValue], _ otherwise: BSONValue?, _ variables: [String]
    ) throws(CommandError) -> Expression {
        let search = ExpressionOperator.comparing("$bucket", .single) { (operands, collation) throws(CommandError) in
            let above = boundaries.partitioningIndex { ExpressionOperator.order($0, operands[0], collation) > 0 }
            if above > 0, above < boundaries.count { return boundaries[above - 1] }
            guard let otherwise else { throw Expression.noMatchingBranch }
            return otherwise
        }
        return .call(search, [try Expression(parsing: groupBy, variables: variables)])
    }
}
