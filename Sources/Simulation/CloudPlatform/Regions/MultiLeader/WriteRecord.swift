import BSON
import SimKernel

/// One acknowledged write, as seen by a global observer.
struct WriteRecord: Sendable {
    enum Kind: String, Sendable, Hashable {
        case put
        case increment
        case add
        case remove
    }

    let kind: Kind
    /// An index into the store's keys.
    let key: Int
    /// An index into the store's sites.
    let site: Int
    let time: Micros
    /// What was put, added or removed; the amount of an increment.
    let value: BSONValue
    /// The write that the site held when this one arrived, and which this one therefore knowingly replaces.
    let seen: Int?
    /// Its version, for policies that use version vectors.
    var dot: Dot?
    /// Its stamp, in a last-writer-wins store.
    var stamp: Stamp?
    /// Whether a write that had seen it has a later stamp.
    var isReplaced = false
    /// When a site first dropped it in favour of another one.
    var dropped: (time: Micros, site: Int, kept: Int)?
}
