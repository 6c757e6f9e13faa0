import SimKernel

/// A resource that is billed by the hour, whether it is used or not.
struct Rental: Sendable, Hashable {
    enum Kind: String, Sendable, CaseIterable {
        /// `server` is a server of a service, `database` a database of any kind, and `storage` a database's disk.
        case database, storage, instance, node, server, balancer
    }

    let kind: Kind
    /// The name of the billed resource, such as a shard.
    let resource: String
    /// The price list item, such as a tier.
    let item: String
    var quantity: Double
    /// Dollars per hour for the whole quantity.
    let perHour: Double
    /// The exact start time, if known. Otherwise billing starts when the rental is first observed.
    var since: Micros?

    /// Compares everything except `since`.
    func isSame(as other: Rental) -> Bool {
        kind == other.kind && resource == other.resource && item == other.item && quantity == other.quantity
            && perHour == other.perHour
    }
}
