/// All rules of the cluster that have changed between releases, sorted by behaviour number.
///
/// Only a replay of older work turns one off.
package struct ClusterRules: Sendable, Hashable {
    /// The behaviour number under which the current input was recorded.
    private let behaviour: Int
    /// Tests turn this off, to compare computed reads with scans on the same plans.
    var allowsBulkReads: Bool = true

    package init(behaviour: Int = .max) { self.behaviour = behaviour }

    // MARK: Behaviour 10

    /// Whether a router targets the shards that mongos does. Otherwise it uses the bounds of an index scan.
    var targetsLikeMongos: Bool { behaviour >= 10 }
    /// Whether `find` of `split` and `moveChunk` is read as a query. Otherwise it is read as a document.
    var readsFindAsQuery: Bool { behaviour >= 10 }

    // MARK: Behaviour 12

    /// Whether a run through routers creates its collection if the database does not exist.
    package var poolRunCreatesDatabase: Bool { behaviour >= 12 }
    /// Whether `waitForDelete` of a move, and `_waitForDelete` of the balancer, have an effect.
    var waitsForDelete: Bool { behaviour >= 12 }
    /// Whether dropDatabase and changes of views advance the cluster time, which their change events need.
    var timesCatalogChanges: Bool { behaviour >= 12 }
    /// Whether bounds of chunks and zones are refused if no shard key can have their values.
    var checksBoundValues: Bool { behaviour >= 12 }
    /// Whether validate refuses `full` together with `background`.
    var refusesFullBackgroundValidation: Bool { behaviour >= 12 }
    /// Whether `$sort` by `_id` alone compares arrays as a whole, and a pipeline update keeps `_id` in front.
    var treatsIDLikeServer: Bool { behaviour >= 12 }
    /// Whether listIndexes and listCollections respect `batchSize`.
    var returnsListsInBatches: Bool { behaviour >= 12 }
    /// Whether a `distinct` that reads only an index returns the values of orphans, too.
    var distinctSeesOrphans: Bool { behaviour >= 12 }
    /// Whether `$merge` matches on `_id` and the shard key by default, and refuses arrays and changes of the shard key.
    var mergesOnShardKey: Bool { behaviour >= 12 }
    /// Whether changing a shard key needs a transaction or a retryable write, which the shell's `runCommand` is not,
    /// and a write that moved its document cannot be retried.
    package var changesKeysOnlyWithTransactionNumber: Bool { behaviour >= 12 }
    /// Whether a document that moves to another shard has its delete before its insert, the order that change streams need.
    var deletesMovedDocumentFirst: Bool { behaviour >= 12 }
    /// Whether a write that is sent directly to a shard may create its collection.
    var createsOnShards: Bool { behaviour >= 12 }
    /// Whether an update or delete of one document by `_id` runs on each targeted shard. Otherwise it ends at the first match.
    var broadcastsWritesByID: Bool { behaviour >= 12 }
    /// Whether the latency of explain follows from the plan that it shows. Otherwise it is that of an ordinary read.
    var timesExplainByItsPlan: Bool { behaviour >= 12 }
    /// Whether hidden and multikey indexes do not count as a collection's remaining shard key index.
    var keepsUsableShardKeyIndex: Bool { behaviour >= 12 }
    /// Whether a zone's last shard cannot be removed, and a draining shard cannot be chosen for a new database.
    var guardsDraining: Bool { behaviour >= 12 }
    /// Whether reconfigurations, addShard and two-phase commits follow the server's rules for arbiters.
    var restrictsArbiters: Bool { behaviour >= 12 }
    /// Whether one reconfiguration may add several voting members.
    var addsSeveralVoters: Bool { behaviour >= 12 }
    /// Whether a member that fell off the oplog stays in RECOVERING. Otherwise it copies the data again by itself.
    var keepsStaleMembersRecovering: Bool { behaviour >= 12 }
    /// Whether the configuration of members that were started with `--configsvr` may omit `configsvr: true`.
    var infersConfigServerSet: Bool { behaviour >= 12 }
    /// Whether a statement that cannot be retried is a write error. Otherwise the whole command fails.
    var failsRetriesByStatement: Bool { behaviour >= 12 }
    /// Whether a new collection gets the chunks of 8.0. Otherwise `numInitialChunks` applies, any hashed field divides the
    /// key, and every zone can be presplit.
    var createsChunksLikeServer: Bool { behaviour >= 12 }
    /// Whether resharding chooses and places chunks as the server does, and refuses arrays in the new key.
    var reshardsLikeServer: Bool { behaviour >= 12 }
    /// Whether `failCommand` with an `appName` spares other clients. Otherwise it also hits the shell.
    var failsByApplication: Bool { behaviour >= 12 }
    /// Whether a write in a transaction fails as a whole if it cannot use a shard. Otherwise it has a write error.
    var failsStatementsOnTransientErrors: Bool { behaviour >= 12 }
    /// Whether a transaction refuses `$unionWith` and the stages of statistics, besides those that write.
    var refusesUnionInTransaction: Bool { behaviour >= 12 }
    /// Whether data on a shard of a cluster with several shards needs the role `directShardOperations`.
    var restrictsDirectShardOperations: Bool { behaviour >= 12 }
    /// Whether a connection string in the shell may name a replica set, and each connection has its own settings.
    package var connectsLikeDrivers: Bool { behaviour >= 12 }

    // MARK: Behaviour 13

    /// Whether every first batch is cut at 16 MB and gets a cursor for the rest. Otherwise `find` could drop the rest.
    var continuesAfterFullBatch: Bool { behaviour >= 13 }

    // MARK: Behaviour 14

    /// Whether refining a key clears jumbo flags, and moves and merges keep them. Otherwise it is the other way round.
    var flagsJumboLikeServer: Bool { behaviour >= 14 }
    /// Whether statistics have the server's number types. Otherwise most are longs.
    var typesNumbersLikeServer: Bool { behaviour >= 14 }
    /// Whether config.settings refuses unknown documents and fields.
    var validatesSettings: Bool { behaviour >= 14 }
    /// Whether `draining` can be removed from a document of config.shards.
    var cancelsDraining: Bool { behaviour >= 14 }
    /// Whether a drop also removes the zone ranges of collections that do not exist.
    var dropsUnusedZoneRanges: Bool { behaviour >= 14 }
    /// Whether `allowPartialResults` has an effect.
    var returnsPartialResults: Bool { behaviour >= 14 }
    /// Whether a replacement that lacks `_id` counts as a write although it changes nothing.
    var writesEqualReplacements: Bool { behaviour >= 14 }
    /// Whether a `$match` runs before the stages that it does not depend on.
    var movesFiltersForward: Bool { behaviour >= 14 }
    /// Whether a two-phase commit continues soon after a majority has each step, and is acknowledged without locks.
    /// Otherwise it checks every 500 ms while a member is down.
    var commitsWithMajority: Bool { behaviour >= 14 }
    /// Whether a change of a collection or its indexes can make a transaction fail.
    var conflictsWithCatalogChanges: Bool { behaviour >= 14 }
    /// Whether dropping a user logs out their connections.
    var logsOutDroppedUsers: Bool { behaviour >= 14 }
    /// Whether a connection can log in only once, and SCRAM ends with an empty exchange unless the client skips it.
    var logsInAsServer: Bool { behaviour >= 14 }
    /// Whether a transaction locks no key of a sparse or partial unique index for a document that the index omits.
    var locksOnlyIndexedKeys: Bool { behaviour >= 14 }
    /// Whether the config database's collections have statistics, and `admin.system.version` has an index.
    var describesSystemCollections: Bool { behaviour >= 14 }
    /// Whether a router's `explain` of an aggregation has `splitPipeline` and `shards`.
    var explainsPipelineSplit: Bool { behaviour >= 14 }
    /// Whether the server parameters `maxTransactionLockRequestTimeoutMillis` and `notablescan` exist.
    var hasFixtureParameters: Bool { behaviour >= 14 }

    // MARK: Behaviour 15

    /// Whether lists and statistics fail if a shard that they ask has no suitable member.
    var reportsNeedShards: Bool { behaviour >= 15 }
    /// Whether the options of lists and statistics decide which privileges they need, and privileges on all databases
    /// exclude config and local.
    package var authorizesLikeServer: Bool { behaviour >= 15 }
    /// Whether listDatabases omits databases without collections, and includes a member's `local`.
    var listsStoredDatabases: Bool { behaviour >= 15 }
    /// Whether routers refuse the database `local`, and members refuse writes to it. Otherwise it is replicated.
    var guardsLocalDatabase: Bool { behaviour >= 15 }
    /// Whether `ttlMonitorSleepSecs` and the parameters for logs exist.
    var hasMonitorAndLogParameters: Bool { behaviour >= 15 }
    /// Whether the TTL monitor also runs on replica sets that the learner has initiated and not added as shards.
    var expiresOnIndependentSets: Bool { behaviour >= 15 }
    /// Whether a replica set's `settings` are checked as on a server, and gaps in its `members` are ignored.
    var readsConfigurationLikeServer: Bool { behaviour >= 15 }
    /// Whether `--oplogSize` is checked and has an effect.
    var appliesOplogSize: Bool { behaviour >= 15 }
    /// Whether a transaction's first read of a collection fails while a change of that collection is waiting.
    var queuesReadsBehindChanges: Bool { behaviour >= 15 }
    /// Whether migrations and resharding work if the key's only index is multikey. Otherwise they fail with DuplicateKey.
    var copiesMultikeyDocumentsOnce: Bool { behaviour >= 15 }

    // MARK: Behaviour 16

    /// Whether `--setParameter enableLocalhostAuthBypass=0` turns the localhost exception off.
    var readsLocalhostAuthBypass: Bool { behaviour >= 16 }
    /// Whether the result of `wait` names faults in words.
    package var describesFaults: Bool { behaviour >= 16 }
    /// Whether `hint: {}` means no hint. Otherwise it fails, because it names no index.
    var ignoresEmptyHints: Bool { behaviour >= 16 }
    /// Whether reads of generated documents are computed from their rule, or refused in advance if they are too large.
    /// Otherwise they create every document until they reach a limit, and `$sample` picks other documents.
    var computesBulkReads: Bool { behaviour >= 16 && allowsBulkReads }
    /// Whether currentOp, serverStatus, `$indexStats` and the query sampler show the operations and reads of loads.
    package var showsLoads: Bool { behaviour >= 16 }
    /// Whether a member reports only its own shard's sizes, statistics include disks and free space, and `compact` exists.
    var reportsSizesLikeServer: Bool { behaviour >= 16 }
    /// Whether a load's batch flushes the journal, and a slow disk on a primary delays writes that need the journal.
    var waitsForPrimaryJournal: Bool { behaviour >= 16 }
    /// Whether a tier change stops waiting for a member that cannot catch up.
    var updatesDespiteLag: Bool { behaviour >= 16 }
    /// Whether resharding also slows batches while no queries run.
    package var reshardingSlowsBatches: Bool { behaviour >= 16 }
    /// Whether loads have the key distribution "random".
    package var hasRandomKeys: Bool { behaviour >= 16 }
    /// Whether a query runs on the plan that explain names. Otherwise it chooses an index by rule, and explain has fewer
    /// candidates: no SORT_MERGE, no OR beside other conditions, and no sort by a bounded multikey index.
    var runsExplainedPlan: Bool { behaviour >= 16 }

    // MARK: Behaviour 17

    /// Whether the price of a load's query weights its sampled values by their frequency.
    var weightsQuerySamples: Bool { behaviour >= 17 }
    /// Whether a replica set command on a set's address waits for a primary. Otherwise it fails during an election.
    var setCommandsAwaitPrimary: Bool { behaviour >= 17 }
    /// Whether a `fullDisk` fault fails a load's batches, and shows in disk statistics.
    package var fullDiskAffectsLoads: Bool { behaviour >= 17 }
    /// Whether a write that waits for replication also takes the time to reach a primary in another region.
    package var countsTripToPrimary: Bool { behaviour >= 17 }
    /// Whether the initial sync of a member that was added again can end without another write.
    var resyncsWhileIdle: Bool { behaviour >= 17 }
    /// Whether `profile` exists and slow queries are logged. Otherwise `system.profile` is an ordinary collection.
    package var hasProfiler: Bool { behaviour >= 17 }
    /// Whether the `writeConcernError` and `blockTimeMS` of `failCommand` also apply to a command that has to wait.
    var failsWaitingCommands: Bool { behaviour >= 17 }

    // MARK: Behaviour 18

    /// Whether joins take time, and count in the profiler and in `$indexStats`.
    var countsJoins: Bool { behaviour >= 18 }
    /// Whether a member's `slowms` leaves out the time that an operation was queued.
    var logsByWorkingTime: Bool { behaviour >= 18 }
    /// Whether an idle primary writes no-op entries while its set has a delayed member.
    var writesPeriodicNoops: Bool { behaviour >= 18 }
    /// Whether createIndexes refuses a `commitQuorum` that a set cannot reach.
    var checksCommitQuorum: Bool { behaviour >= 18 }
    /// Whether a client of `pools` finds the members that were added after it was created.
    package var poolsDiscoverMembers: Bool { behaviour >= 18 }

    // MARK: Behaviour 19

    /// Whether hosts have aliases, an address means the process that was started there last, SIGTERM hands over, only an
    /// empty data directory resyncs a member, and options and connections are checked as on a server.
    package var runsHostsLikeServers: Bool { behaviour >= 19 }
    /// Whether members stay in contact although the election timeout is shorter than the heartbeat interval.
    var keepsContactWithinTimeout: Bool { behaviour >= 19 }
    /// Whether addShard refuses `maxSize`.
    var refusesShardMaxSize: Bool { behaviour >= 19 }
    /// Whether each member has its own oplog size, and `applyOps` exists.
    var hasMemberOplogs: Bool { behaviour >= 19 }
    /// Whether an index build waits for its commit quorum.
    var awaitsCommitQuorum: Bool { behaviour >= 19 }

    // MARK: Behaviour 20

    /// Whether a mongod without `--replSet` stores documents and users.
    var hasStandalones: Bool { behaviour >= 20 }
    /// Whether mongod accepts `-port`, tabs and quoted keys in its file, spaces in `bindIp`, and `bindIp` together with `bindIpAll`.
    var readsOptionsLikeServer: Bool { behaviour >= 20 }

    // MARK: Behaviour 21

    /// Whether a configuration file is parsed as YAML instead of line by line, and the sandbox refuses `--outputConfig`.
    var parsesConfigurationAsYAML: Bool { behaviour >= 21 }
    /// Whether a router finds nothing in a dropped database whose routing table it still has. Otherwise it fails once.
    var readsDroppedDatabaseAsEmpty: Bool { behaviour >= 21 }
    /// Whether a delayed member is invisible to clients, like a hidden one.
    var hidesDelayedMembers: Bool { behaviour >= 21 }
    /// Whether a shard refuses a direct command that would also change other shards.
    var confinesDirectCommands: Bool { behaviour >= 21 }
    /// Whether `rs.initiate()` names a container's member by its `hostname`.
    var initiatesWithHostname: Bool { behaviour >= 21 }
    /// Whether applyOps takes an update in the form of a diff.
    var appliesOplogDiffs: Bool { behaviour >= 21 }
    /// Whether applyOps refuses a malformed entry. Otherwise one can replace its document, or set a field to null.
    var validatesAppliedEntries: Bool { behaviour >= 22 }
    /// Whether `$out` and `$merge` count as writes in `cluster.writes()` and in risks.
    var logsPipelineWrites: Bool { behaviour >= 22 }
    /// Whether a lab's documents belong to the deployment that now has the address of their own.
    var followsReplacedServers: Bool { behaviour >= 22 }
}
