import QueryLanguage
import ShardCluster
import SimKernel

/// Adds shards during a run: the script either calls Atlas itself or prompts the learner.
extension Platform {
    /// After a round, an automatic run asks Atlas for the planned number of shards.
    mutating func endRound(_ index: Int, _ round: Int, _ cluster: Cluster) {
        log(index, "Round \(round) of \(scripts[index].plan.rounds) is over")
        guard let wanted = scripts[index].plan.shards(afterRound: round), let present = atlas.cluster else { return }
        guard present.wantedShards < wanted else { return }
        let properties = scripts[index].properties
        let request = "PATCH clusters/\(present.name) numShards=\(wanted)"
        switch atlas.authenticate(
            publicKey: properties.publicKey, privateKey: properties.privateKey, projectName: properties.projectName)
        {
        case .failure(let error): log(index, "\(request): \(error.command.message)")
        case .success(let access):
            if let error = atlas.authorizeChange(access.key) {
                scripts[index].wasResizeRefused = true
                return log(index, "\(request): \(error.command.message)")
            }
            do {
                _ = try changeCluster(shards: wanted, tier: nil, diskGB: nil, iops: nil, autoExpand: nil)
                log(index, "\(request): UPDATING")
            } catch {
                log(index, "\(request): \(error.message)")
            }
        }
    }

    /// Logs shards that have joined. In a manual run of version 1, prompts the learner when the next one is due.
    mutating func watchShards(_ index: Int, _ cluster: Cluster) {
        let present = cluster.presentShards
        while scripts[index].ordersSince.count < atlas.cluster?.wantedShards ?? 0 {
            scripts[index].ordersSince.append(now)
        }
        if present.count != scripts[index].shards {
            scripts[index].shards = present.count
            scripts[index].shardsChangedAt = now
            scripts[index].prompted = false
            log(index, "The cluster has \(present.count) shards: \(present.map(\.name).joined(separator: ", "))")
        }
        let script = scripts[index]
        guard script.plan.manual, configuration.models.loadTestVersion == 1, !script.prompted else { return }
        let first = script.shardsChangedAt == script.insertingSince
        guard now - script.shardsChangedAt >= (first ? ProofScript.loadBeforeShard : ProofScript.settleAfterShard)
        else {
            return
        }
        scripts[index].prompted = true
        log(
            index,
            first
                ? "15 minutes of load: add a shard now, numShards \(present.count + 1)"
                : "20 minutes since the last shard joined: add the next one, or let the run continue")
    }

    /// Ends the scripts on a host and stops their load, when they are killed or the host is terminated.
    mutating func stopScripts(onInstance id: String, reason: String) {
        for index in scripts.indices where scripts[index].instance.id == id && scripts[index].isRunning {
            end(index, reason)
        }
    }
}
