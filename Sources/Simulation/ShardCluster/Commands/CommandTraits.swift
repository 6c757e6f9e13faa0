/// Properties that decide how a command is run.
package struct CommandTraits: OptionSet, Sendable {
    package let rawValue: UInt32

    package init(rawValue: UInt32) { self.rawValue = rawValue }

    /// Refused by secondaries.
    static let write = CommandTraits(rawValue: 1 << 0)
    /// Inserts, updates or deletes documents. Drivers may retry it with the same `txnNumber`.
    package static let changesDocuments = CommandTraits(rawValue: 1 << 1)
    /// Changes a collection's definition, so it waits for transactions that use the collection.
    static let changesCollection = CommandTraits(rawValue: 1 << 2)
    /// Waits while the config servers have no primary that can commit.
    static let changesCatalog = CommandTraits(rawValue: 1 << 3)
    /// Waits for fsyncUnlock, as every write of documents does.
    static let waitsForFsyncUnlock = CommandTraits(rawValue: 1 << 4)
    /// Refused once the sandbox has reached its memory limit.
    package static let mayStoreMore = CommandTraits(rawValue: 1 << 5)
    /// A read of documents: the default read concern applies, and drivers may retry it.
    package static let readsDocuments = CommandTraits(rawValue: 1 << 6)
    /// Accepts read concerns other than local.
    static let takesReadConcern = CommandTraits(rawValue: 1 << 7)
    static let refusesWriteConcern = CommandTraits(rawValue: 1 << 8)
    /// The cluster parameter defaultMaxTimeMS applies.
    static let hasDefaultTimeLimit = CommandTraits(rawValue: 1 << 9)
    static let allowedInTransaction = CommandTraits(rawValue: 1 << 10)
    /// Commits or aborts a transaction, or takes part in that.
    package static let controlsTransaction = CommandTraits(rawValue: 1 << 11)
    /// Accepts only read concern local, even as a transaction's first statement.
    static let readsLocallyInTransaction = CommandTraits(rawValue: 1 << 12)
    /// The localhost exception: allowed without a login on admin while no user exists.
    static let allowedBeforeFirstUser = CommandTraits(rawValue: 1 << 13)
    /// Answered by a process that belongs to no replica set.
    static let needsNoReplicaSet = CommandTraits(rawValue: 1 << 14)
    /// Requires that the member's replica set has been initiated.
    static let isAboutReplicaSet = CommandTraits(rawValue: 1 << 15)
    /// Operates on a cursor that an earlier command has opened, so it has no read concern of its own.
    package static let continuesCursor = CommandTraits(rawValue: 1 << 17)
    /// Works on collections only: rejected if its first field names a view.
    static let refusesViews = CommandTraits(rawValue: 1 << 16)
    /// Lists databases, collections or indexes. Drivers may retry it, as they do reads of documents.
    package static let readsCatalog = CommandTraits(rawValue: 1 << 18)
    /// Reports settings, status or statistics, and changes nothing.
    static let reportsState = CommandTraits(rawValue: 1 << 19)
    /// Creates its collection if that does not exist. Writes of documents do so without this trait.
    static let createsCollection = CommandTraits(rawValue: 1 << 20)
    /// Afterwards, no collection has the name that the command was given.
    static let removesCollection = CommandTraits(rawValue: 1 << 21)
    /// Needs the collection's DDL lock, which a resharding holds until it ends.
    static let waitsForResharding = CommandTraits(rawValue: 1 << 22)

    /// Whether the command changes nothing, apart from an aggregation that ends with `$out` or `$merge`.
    package var onlyReads: Bool {
        !isDisjoint(with: [.readsDocuments, .readsCatalog, .continuesCursor, .reportsState])
    }
}
