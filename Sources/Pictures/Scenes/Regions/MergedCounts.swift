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

    /// Nil unless the last write has replaced all earlier ones, and those come from several regions.
    init?(in store: RegionalStore) {
        let replaced = Array(store.updates.dropLast().reversed())
        guard let merge = store.updates.last, let merged = merge.value.document,
            replaced.allSatisfy({ $0.fate == .overwritten }), Set(replaced.map(\.region)).count > 1
        else { return nil }
        self = .complete
        for field in store.updates.flatMap({ $0.value.document.map { Array($0.keys) } ?? [] }) {
            let counts = replaced.map { (write: $0.number, count: $0.value.document?[field]?.double ?? 0) }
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
