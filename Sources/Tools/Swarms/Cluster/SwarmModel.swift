import SimKernel

/// What a client knows about the result of a write.
enum SwarmWriteStatus: Sendable, Hashable {
    /// It may have happened, may happen later, and may be rolled back.
    case unknown
    /// A majority has confirmed it.
    case acknowledged
    /// It cannot have happened.
    case refused
}

/// What the clients wrote and were told; the cluster's data is compared with it.
struct SwarmModel: Sendable {
    static let registerCount = 96
    static let counterCount = 128
    static let accountCount = 48
    static let balance: Int64 = 100
    /// The value of a register that does not exist.
    static let absent: Int64 = -1

    /// A number that an increment or a transfer appends to the logs of the documents that it changes.
    struct Token: Sendable {
        enum Place: Sendable, Hashable {
            case counter(Int)
            case accounts(Int, Int)
        }

        let place: Place
        var fate = SwarmWriteStatus.unknown
    }

    struct Item: Sendable {
        let key: Int
        var inserted = SwarmWriteStatus.unknown
        /// Nil if no client has tried to remove it.
        var removed: SwarmWriteStatus?
    }

    /// By key.
    var registers: [[RegisterOperation]] = Array(repeating: [], count: registerCount)
    var tokens: [Token] = []
    var items: [Item] = []
    /// Acknowledged since the last check.
    var freshTokens: [Int] = []
    var freshItems: [Int] = []
    var nextValue: Int64 = 1

    mutating func newToken(_ place: Token.Place) -> Int {
        tokens.append(Token(place: place))
        return tokens.count - 1
    }

    mutating func settle(token: Int, _ fate: SwarmWriteStatus) {
        tokens[token].fate = fate
        if fate == .acknowledged { freshTokens.append(token) }
    }

    mutating func newItem(key: Int) -> Int {
        items.append(Item(key: key))
        return items.count - 1
    }

    mutating func settle(item: Int, _ fate: SwarmWriteStatus) {
        items[item].inserted = fate
        if fate == .acknowledged { freshItems.append(item) }
    }
}
