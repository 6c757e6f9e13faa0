extension Cluster {
    /// The shards that get the first chunks of hashed collections and of gaps between zones, in the server's order. It
    /// shuffles them with an engine that always has the same seed, so the order depends on their number only.
    var initialOwners: [ShardID] {
        var owners = activeShards.filter { !self[$0].isDraining }
        var engine = DefaultRandomEngine()
        engine.shuffle(&owners)
        return owners
    }
}

/// `std::default_random_engine` and `std::shuffle` of libstdc++, with which the server is built.
struct DefaultRandomEngine {
    private var state: UInt64 = 1

    private static let modulus: UInt64 = 2_147_483_647
    private static let values = modulus - 1

    /// The next random value, from 0 to `modulus` - 2.
    private mutating func next() -> UInt64 {
        state = state * 16_807 % Self.modulus
        return state - 1
    }

    /// `std::uniform_int_distribution`, for at most as many values as the engine has.
    private mutating func below(_ bound: UInt64) -> UInt64 {
        let width = (Self.values - 1) / bound
        while true {
            let value = next()
            if value < bound * width { return value / width }
        }
    }

    /// Swaps each element with itself or an earlier one. One random number determines the swaps of two elements.
    mutating func shuffle<Element>(_ elements: inout [Element]) {
        guard elements.count > 1 else { return }
        var index = 1
        if elements.count % 2 == 0 {
            elements.swapAt(1, Int(below(2)))
            index = 2
        }
        while index < elements.count {
            let (first, second) = (UInt64(index + 1), UInt64(index + 2))
            let places = below(first * second)
            elements.swapAt(index, Int(places / second))
            elements.swapAt(index + 1, Int(places % second))
            index += 2
        }
    }
}
