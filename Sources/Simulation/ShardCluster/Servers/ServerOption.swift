/// An option of mongod and mongos, on the command line and in the configuration file.
struct ServerOption: Sendable {
    enum Kind: Sendable {
        case flag
        case text
        case number
    }

    enum Support: Sendable {
        case accepted
        /// Accepted with a notice.
        case ignored
        /// Refused, because the process would behave differently with it.
        case unavailable
    }

    /// For a setting without a command-line option, the same as `setting`.
    let name: String
    let setting: String?
    let kind: Kind
    /// Nil if both programs have it.
    let program: ServerProgram?
    let support: Support

    var takesFraction: Bool { name == "wiredTigerCacheSizeGB" || support == .ignored }

    static func all(of program: ServerProgram) -> [ServerOption] {
        (accepted + ignored + unavailable).filter { $0.program ?? program == program }
    }

    fileprivate static let accepted: [ServerOption] = table(
        .accepted,
        both: """
            bind_ip_all:net.bindIpAll fork:processManagement.fork ipv6:net.ipv6 logappend:systemLog.logAppend noauth
            quiet:systemLog.quiet v verbose bind_ip=net.bindIp clusterAuthMode=security.clusterAuthMode config=
            keyFile=security.keyFile logpath=systemLog.path pidfilepath=processManagement.pidFilePath setParameter=
            maxConns#net.maxIncomingConnections port#net.port
            """,
        mongod: """
            auth configsvr directoryperdb:storage.directoryPerDB shardsvr dbpath=storage.dbPath
            replSet=replication.replSetName storageEngine=storage.engine oplogSize#replication.oplogSizeMB
            wiredTigerCacheSizeGB#storage.wiredTiger.engineConfig.cacheSizeGB
            """,
        mongos: "configdb=sharding.configDB localThreshold#replication.localPingThresholdMs")

    private static let ignored: [ServerOption] = table(
        .ignored,
        both: """
            networkMessageCompressors=net.compression.compressors listenBacklog#net.listenBacklog :net.wireObjectCheck
            timeZoneInfo=processManagement.timeZoneInfo nounixsocket :net.unixDomainSocket.enabled
            unixSocketPrefix=net.unixDomainSocket.pathPrefix filePermissions#net.unixDomainSocket.filePermissions
            syslog syslogFacility=systemLog.syslogFacility logRotate=systemLog.logRotate #systemLog.verbosity
            #systemLog.component. :systemLog.traceAllExceptions timeStampFormat=systemLog.timeStampFormat
            slowms#operationProfiling.slowOpThresholdMs slowOpSampleRate#operationProfiling.slowOpSampleRate
            profileFilter=operationProfiling.filter noscripting :security.javascriptEnabled vv vvv vvvv vvvvv
            """,
        mongod: """
            profile# =operationProfiling.mode cpu syncdelay#storage.syncPeriodSecs
            enableMajorityReadConcern:replication.enableMajorityReadConcern
            journalCommitInterval#storage.journal.commitIntervalMs oplogMinRetentionHours#storage.oplogMinRetentionHours
            wiredTigerCacheSizePct#storage.wiredTiger.engineConfig.cacheSizePct
            zstdDefaultCompressionLevel#storage.wiredTiger.engineConfig.zstdCompressionLevel
            wiredTigerJournalCompressor=storage.wiredTiger.engineConfig.journalCompressor
            wiredTigerDirectoryForIndexes:storage.wiredTiger.engineConfig.directoryForIndexes
            wiredTigerStatisticsSetting=storage.wiredTiger.engineConfig.statistics
            wiredTigerCollectionBlockCompressor=storage.wiredTiger.collectionConfig.blockCompressor
            wiredTigerIndexPrefixCompression=storage.wiredTiger.indexConfig.prefixCompression
            """)

    private static let unavailable: [ServerOption] = table(
        .unavailable,
        both: """
            help version configExpand transitionToAuth:security.transitionToAuth tls:net.tls. ssl:net.ssl.
            upgradeBackCompat downgradeBackCompat awsIamSessionToken outputConfig
            """,
        mongod: """
            clusterIpSourceAllowlist:security.clusterIpSourceAllowlist sysinfo notablescan shutdown upgrade repair restore
            proxyPort:net.proxyPort routerPort:net.routerPort serverless maintenanceMode replSetName:replication.replSet
            """, mongos: "test")

    /// `tls` and `ssl` stand for all options that begin so.
    func matches(name given: String) -> Bool {
        name != setting && (setting?.last == "." ? given.hasPrefix(name) : given == name)
    }

    /// A setting that ends with a dot stands for its whole section.
    func matches(setting given: String) -> Bool {
        setting.map { $0.last == "." ? given.hasPrefix($0) : given == $0 } ?? false
    }

    /// Parses entries of the forms `flag:setting`, `text=setting` and `number#setting`. Either name may be missing.
    private static func table(_ support: Support, both: String, mongod: String, mongos: String = "") -> [ServerOption] {
        let lists: [(ServerProgram?, String)] = [(nil, both), (.mongod, mongod), (.mongos, mongos)]
        return lists.flatMap { program, list in
            list.split(whereSeparator: \.isWhitespace).map { entry in
                let names = entry.split { ":=#".contains($0) }.map { String($0) }
                let kind: Kind = entry.contains("=") ? .text : entry.contains("#") ? .number : .flag
                return ServerOption(
                    name: names[0], setting: names.last { $0.contains(".") }, kind: kind, program: program,
                    support: support)
            }
        }
    }
}

/// A program that a host can run.
package enum ServerProgram: String, Sendable, Hashable {
    case mongod
    case mongos

    /// The options that help and completion offer.
    package var optionNames: [String] {
        ServerOption.accepted.filter { $0.program ?? self == self && $0.name.count > 1 }.map { "--" + $0.name }.sorted()
    }
}
