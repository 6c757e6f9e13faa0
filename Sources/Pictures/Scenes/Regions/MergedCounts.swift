import BSON
import CloudPlatform
import Wording

/// What the last write has made of the siblings that it replaced, if they are documents of counts that only grow.
enum MergedCounts: Equatable {
    case complete
    /// It lacks a count of the write with this number, such as "tea 2".
    case lost(String, write: Int)
    case invented(String)

    static let part: String = "counts"

    /// Nil unless the last write has replaced several siblings.
    init?(in store: RegionalStore) {
        let earlier = store.updates.dropLast()
        let siblings = earlier.filter { write in !earlier.contains { $0.hasSeen(write) } }
        guard let merge = store.updates.last, let merged = merge.value.document, siblings.count > 1,
            siblings.allSatisfy(merge.hasSeen)
        else { return nil }
        self = .complete
        for field in (siblings + [merge]).flatMap({ $0.value.document.map { Array($0.keys) } ?? [] }) {
            let counts = siblings.map { (write: $0.number, count: $0.value.document?[field]?.double ?? 0) }
            let own = merged[field]?.double ?? 0
            guard let highest = counts.max(by: { $0.count < $1.count }), own != highest.count else { continue }
            self =
                if own < highest.count {
                    .lost("\(field) \(Figure.decimal(highest.count))", write: highest.write)
                } else {
                    .invented("\(field) \(own.isNaN ? "NaN" : Figure.decimal(own))")
                }
            return
        }
    }

    var isFailure: Bool { self != .complete }

    var text: String {
        switch self {
        case .complete: "keeps every change"
        case .lost(let count, _): "lacks \(count)"
        case .invented(let count): "made up \(count)"
        }
    }
}

extension RegionalStore.Update {
    fileprivate func hasSeen(_ other: Self) -> Bool {
        number > other.number && !other.vector.isEmpty && other.vector.allSatisfy { vector[$0.key] ?? 0 >= $0.value }
    }
}
