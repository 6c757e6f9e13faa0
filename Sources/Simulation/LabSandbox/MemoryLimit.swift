import BSON
import CloudPlatform
import QueryLanguage
import ShardCluster
import ShardStorage

/// What counts towards a sandbox's memory limit, in bytes.
struct MemoryUse: Sendable {
    /// Stored data with indexes, oplogs and rollback state, as last measured.
    var stored: Int64 = 0
    /// The cluster's `writtenBytes` at the last measurement.
    var written: Int64 = 0
    /// The number of commands until the next measurement is due.
    var commandsLeft = 0
    /// The shell's values.
    var shell: Int64 = 0
    /// Earlier states that undo can restore.
    var undo: Int64 = 0
}

extension Sandbox {
    /// Bytes that the stored data take, over all shards. O(collections).
    package var storedBytes: Int64 {
        var sum = Int64(cluster.servers.dumpBytes) + platform.applicationBytes
        for slot in cluster.shards.indices {
            cluster.shards[slot].collections.forEachValue { sum += $0.modelBytes }
            sum += cluster.shards[slot].logBytes
        }
        return sum
    }

    /// Sets the memory used by the shell and its undo history, which also counts towards the limit.
    package mutating func setMemory(shell: Int64? = nil, undo: Int64? = nil) {
        memory.shell = shell ?? memory.shell
        memory.undo = undo ?? memory.undo
    }

    /// The bytes still available for the shell's values.
    package mutating func memoryForShell() -> Int64 {
        measureMemory()
        return configuration.memoryLimitBytes - memory.stored - memory.undo
    }

    /// The bytes that a command may hold while it runs: at least a sixteenth of the limit, so that a full sandbox can
    /// still be read.
    var memoryForCommand: Int {
        let limit = configuration.memoryLimitBytes
        return Int(max(limit - memory.stored - memory.shell - memory.undo, limit / 16))
    }

    /// - Throws: ExceededMemoryLimit (146) if everything together outgrows the configuration's limit.
    mutating func checkMemory() throws(CommandError) {
        let grown = cluster.writtenBytes - memory.written
        memory.commandsLeft -= 1
        let free = configuration.memoryLimitBytes - memory.stored - memory.shell - memory.undo
        if memory.commandsLeft < 0 || grown > free / 4 { measureMemory() }
        let used = memory.stored + memory.shell + memory.undo
        guard used <= configuration.memoryLimitBytes else {
            throw .exceededMemoryLimit(
                "The sandbox exceeds its memory limit of \(configuration.memoryLimitBytes >> 20) MB: \(memory.stored >> 20) MB of stored data, "
                    + "\(memory.shell >> 20) MB of the shell's values, \(memory.undo >> 20) MB for undo. Delete documents, "
                    + "or undo.")
        }
    }

    /// Measures the stored data. This takes O(collections), so it runs only once in many commands unless much is
    /// written.
    mutating func measureMemory() {
        memory.stored = storedBytes
        memory.written = cluster.writtenBytes
        memory.commandsLeft = max(16, cluster.shards.reduce(0) { $0 + $1.collections.count } / 16)
    }

    /// Only commands that may store more are refused.
    mutating func checkMemory(for command: BSONDocument) throws(CommandError) {
        guard CommandTable.definition(of: command)?.traits.contains(.mayStoreMore) == true else { return }
        try checkMemory()
    }
}
