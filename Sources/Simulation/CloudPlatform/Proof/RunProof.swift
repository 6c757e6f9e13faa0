import BSON
import QueryLanguage
import ShardCluster
import SimKernel

/// Runs the script, from waiting for the cluster to its last batch.
extension Platform {
    mutating func runScript(_ index: Int, cluster: inout Cluster) {
        switch scripts[index].phase {
        case .waitingForCluster: awaitCluster(index, cluster: &cluster)
        case .selectingServer:
            let cause =
                " The address \(scripts[index].instance.address.addressText) is not on the project's access list."
            end(
                index,
                "pymongo.errors.ServerSelectionTimeoutError: server selection timed out after 30s: "
                    + "\(atlas.cluster?.uri ?? "no server")." + (configuration.models.loadTestVersion == 1 ? cause : "")
            )
        case .inserting, .ended: break
        }
    }

    private mutating func awaitCluster(_ index: Int, cluster: inout Cluster) {
        guard let present = atlas.cluster, present.name == scripts[index].properties.clusterName else {
            return end(
                index, "GET clusters/\(scripts[index].properties.clusterName): HTTP 404 Not Found: CLUSTER_NOT_FOUND")
        }
        guard present.state == .idle else {
            queue.schedule(.script(index), at: now + ProofScript.poll)
            return
        }
        log(index, "Cluster \(present.name) is IDLE: \(present.uri)")
        guard let project = atlas.projects.first(where: { $0.id == present.project }) else { return }
        guard project.admits(scripts[index].instance.address) else {
            scripts[index].phase = .selectingServer
            queue.schedule(.script(index), at: now + ProofScript.serverSelection)
            return
        }
        if let refusal = refusal(of: scripts[index].properties, in: project) { return end(index, refusal.message) }
        guard prepareCollection(index, cluster: &cluster) else { return }
        beginInserting(index, region: present.region, cluster: &cluster)
    }

    /// The server's error if authentication fails or the user lacks a privilege that the script needs.
    func refusal(of properties: ProofProperties, in project: Project) -> AccessFailure? {
        guard
            let user = project.users.first(where: { $0.username == properties.username }),
            user.password == properties.password
        else {
            return .login(user: properties.username)
        }
        guard user.mayShard(loadTestVersion: configuration.models.loadTestVersion) else {
            return .privilege(database: "admin", command: "{ enableSharding: \"shard_test\" }")
        }
        guard user.mayWrite("shard_test") else {
            return .privilege(database: "shard_test", command: "{ insert: \"test_coll\" }")
        }
        guard user.mayWrite("test_results") else {
            return .privilege(database: "test_results", command: "{ update: \"test_results\" }")
        }
        return nil
    }

    /// Prepares the sharded collection, and clears the `latest` flag of earlier results.
    private mutating func prepareCollection(_ index: Int, cluster: inout Cluster) -> Bool {
        let commands: [(BSONDocument, String)] = [
            (["enableSharding": "shard_test"], "admin"),
            (["shardCollection": .string(ProofScript.namespace.text), "key": ["key": 1]], "admin"),
            (
                [
                    "update": "test_results",
                    "updates": [["q": ["latest": true], "u": ["$unset": ["latest": ""]], "multi": true]],
                ], "test_results"
            ),
        ]
        if !scripts[index].plan.keepsCollection {
            _ = execute(["drop": .string(ProofScript.namespace.collection)], database: "shard_test", cluster: &cluster)
        }
        for (command, database) in commands {
            let reply = execute(command, database: database, cluster: &cluster)
            guard reply["ok"]?.double == 1 else {
                end(index, "pymongo.errors.OperationFailure: \(reply["errmsg"]?.string ?? "the command failed")")
                return false
            }
        }
        return true
    }

    private mutating func beginInserting(_ index: Int, region: Region, cluster: inout Cluster) {
        let script = scripts[index]
        let specification = LoadSpecification(
            namespace: ProofScript.namespace, batch: ProofPlan.batch, thinkTime: .seconds(1),
            clients: script.plan.clients(inRound: 1),
            keys: .uniform(KeyInterval(field: "key", low: 0, high: 100_000)), reads: 0,
            documentBytes: LoadSpecification.smallestDocument, batches: Int64(script.plan.batches), writeConcern: nil)
        let host = LoadHost(
            clientFactor: script.instance.type.clientFactor, inClusterRegion: script.instance.region == region)
        do {
            let load = try start(specification, owner: .script(index), host: host)
            scripts[index].phase = .inserting(load: load)
        } catch {
            return end(index, error.message)
        }
        scripts[index].insertingSince = now
        scripts[index].clientsSince = Array(repeating: now, count: specification.clients)
        scripts[index].shardsChangedAt = now
        scripts[index].shards = cluster.presentShards.count
        measure(index, cluster: &cluster)
        log(index, "Inserting into \(ProofScript.namespace.text), 100000 documents a batch")
    }

    /// Records chunk counts and disk sizes, and saves the result to the database.
    private mutating func measure(_ index: Int, cluster: inout Cluster) {
        scripts[index].result.add(chunkCounts: chunkCounts(cluster), at: now)
        let disks = disks(cluster.shardReadings)
        scripts[index].result.add(diskTotal: disks.total, used: disks.used, at: now)
        let result = scripts[index].result
        let reply = execute(
            [
                "update": "test_results",
                "updates": [["q": ["_id": .string(result.id)], "u": .document(result.document), "upsert": true]],
            ], database: "test_results", cluster: &cluster)
        if reply["ok"]?.double != 1 {
            log(index, "Result not written: \(reply["errmsg"]?.string ?? "the command failed")")
        }
    }

    /// config.collections joined with config.chunks by uuid, grouped by shard: the catalog's own rows.
    private func chunkCounts(_ cluster: Cluster) -> [(shard: String, count: Int)] {
        guard let entry = cluster.catalog.collections[ProofScript.namespace] else { return [] }
        return cluster.presentShards.compactMap { shard in
            let count = entry.chunks.count(on: shard.id)
            return count > 0 ? (shard.name, count) : nil
        }
    }

    mutating func batchEnded(script index: Int, duration: Micros, cluster: inout Cluster) {
        guard case .inserting(let load) = scripts[index].phase else { return }
        let clients = configuration.models.loadTestVersion > 1 ? loads.loads[load].clients.count : nil
        scripts[index].result.add(batchOf: ProofPlan.batch, duration: duration, clients: clients, at: now)
        let plan = scripts[index].plan
        let batches = scripts[index].result.batches
        if batches.isMultiple(of: plan.interval) || batches == plan.batches {
            measure(index, cluster: &cluster)
            logProgress(index, batches: batches, duration: duration)
        }
        watchShards(index, cluster)
        if batches.isMultiple(of: plan.batchesPerRound) {
            let round = batches / plan.batchesPerRound
            endRound(index, round, cluster)
            addClients(index, load: load, upTo: plan.clients(inRound: round + 1))
        }
        if batches == plan.batches {
            log(index, "Done: \(loads.loads[load].documents) documents, \(loads.failed) batches failed")
            scripts[index].phase = .ended(code: 0)
        }
    }

    private mutating func addClients(_ index: Int, load: Int, upTo count: Int) {
        let present = loads.loads[load].clients.count
        guard count > present else { return }
        loads.loads[load].specification.clients = count
        for client in present..<count {
            loads.loads[load].clients.append(.thinking)
            scripts[index].clientsSince.append(now)
            queue.schedule(.batchDue(load: load, client: client), at: now)
        }
        log(index, "\(count) clients are inserting")
    }

    private mutating func logProgress(_ index: Int, batches: Int, duration: Micros) {
        let tenths = (duration + 50_000) / 100_000
        log(
            index,
            "Batch \(batches): \(Int64(batches) * ProofPlan.batch) documents, \(tenths / 10).\(tenths % 10) s")
    }
}
