import BSON

extension ExpressionOperator {
    /// Comparison across all types; a missing value comes before null.
    static let comparison: [ExpressionOperator] = [
        .comparing("$eq", .positional(2...2)) { .bool(order($0[0], $0[1], $1) == 0) },
        .comparing("$ne", .positional(2...2)) { .bool(order($0[0], $0[1], $1) != 0) },
        .comparing("$lt", .positional(2...2)) { .bool(order($0[0], $0[1], $1) < 0) },
        .comparing("$lte", .positional(2...2)) { .bool(order($0[0], $0[1], $1) <= 0) },
        .comparing("$gt", .positional(2...2)) { .bool(order($0[0], $0[1], $1) > 0) },
        .comparing("$gte", .positional(2...2)) { .bool(order($0[0], $0[1], $1) >= 0) },
        .comparing("$cmp", .positional(2...2)) { .int32(Int32(order($0[0], $0[1], $1))) },
    ]

    static let logic: [ExpressionOperator] = [
        ExpressionOperator("$not", 1) { .bool(!($0[0]?.truthy ?? false)) }
    ]

    static func order(_ a: BSONValue?, _ b: BSONValue?, _ collation: Collation) -> Int {
        switch (a, b) {
        case (nil, nil): 0
        case (nil, let other?): if case .minKey = other { 1 } else { -1 }
        case (let other?, nil): if case .minKey = other { -1 } else { 1 }
        case (let left?, let right?): collation.compare(left, right)
        }
    }
}
