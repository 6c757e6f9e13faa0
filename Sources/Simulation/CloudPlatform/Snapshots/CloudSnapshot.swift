package import ShardCluster
import SimKernel

/// Everything between a learner's machine and an Atlas cluster. What does not exist yet is nil.
package struct CloudSnapshot: Sendable, Equatable {
    package struct Firewall: Sendable, Equatable {
        package let name: String
        package let region: String
        package let rules: [SecurityGroup.Rule]
        package let admitsLearner: Bool
    }

    package struct Host: Sendable, Equatable {
        package let name: String
        package let type: String
        package let region: String
        package let address: String
        package let isRunning: Bool
        /// Each formatted like "owner: storage".
        package let tags: [String]
        package let files: [String]
        package let perHour: Double
        package let securityGroup: String
    }

    package struct Account: Sendable, Equatable {
        package struct User: Sendable, Equatable {
            package let name: String
            package let password: String
            package let writesEverywhere: Bool
            package let roles: [DatabaseUser.Role]
        }

        package let name: String
        package let accessList: [CIDRBlock]
        package let admitsHost: Bool
        package let users: [User]
        package let apiKeys: [APIKey]
        package let mayChangeClusters: Bool
    }

    package struct Database: Sendable, Equatable {
        package let name: String
        package let tier: String
        package let region: String
        package let state: AtlasCluster.State
        package let shards: Int
        package let replicas: Int
        /// The round-trip time from the host.
        package let roundTripMs: Double?
    }

    package struct Script: Sendable, Equatable {
        package enum State: Sendable, Equatable {
            case waitingForCluster, connecting, inserting, ended
        }

        /// A wrong setting that keeps the script from inserting, even if the network lets it through.
        package enum Mistake: Sendable, Equatable {
            case apiKey, region, connectionString, login
            /// The user may not do this, such as "write to shop".
            case role(String)
        }

        package let name: String
        package let log: String
        package let state: State
        package let mistake: Mistake?
        /// Documents inserted by all runs on this host.
        package let inserted: Int64
        package let running: Int
        package var wasResizeRefused: Bool = false
    }

    package let firewall: Firewall?
    package let host: Host?
    package let project: Account?
    package let cluster: Database?
    package let script: Script?
    package let allHosts: [Host]
    package let terminatedHosts: [Host]
    package let clusterPerHour: Double
    /// The files on the learner's machine.
    package let localFiles: [String]
}

extension Platform {
    /// Hosts and Atlas projects.
    package var cloudSubjects: [String] {
        let hosts: [String] = ec2.instances.filter(Self.isPresent).map { $0.name ?? $0.id }
        let groups: [String] = hosts.isEmpty ? ec2.groups.map(\.name) : []
        return groups + hosts + atlas.projects.map(\.name)
    }

    private static func isPresent(_ instance: Instance) -> Bool {
        instance.state == .pending || instance.state == .running
    }

    /// Follows the newest host and project among `names`, or else the newest of all.
    package func cloudSnapshot(_ cluster: Cluster, names: [String]) -> CloudSnapshot {
        let hosts = ec2.instances.filter(Self.isPresent)
        let host: Instance? = hosts.last { names.contains($0.name ?? $0.id) } ?? hosts.last
        let group: SecurityGroup? = ec2.groups.last { group in
            host.map { $0.securityGroup == group.name && $0.region == group.region } ?? true
        }
        let project: Project? = atlas.projects.last { names.contains($0.name) } ?? atlas.projects.last
        let managed: AtlasCluster? = atlas.cluster?.project == project?.id ? atlas.cluster : nil
        return CloudSnapshot(
            firewall: group.map {
                CloudSnapshot.Firewall(
                    name: $0.name, region: $0.region.name, rules: $0.inbound,
                    admitsLearner: $0.admitsWorkstation(port: 22))
            },
            host: host.map(cloudHost), project: project.map { cloudAccount($0, host) },
            cluster: managed.map { cloudDatabase($0, host) },
            script: host.flatMap { cloudScript(on: $0, project, cluster) }, allHosts: hosts.map(cloudHost),
            terminatedHosts: ec2.instances.filter { !Self.isPresent($0) }.suffix(20).map(cloudHost),
            clusterPerHour: rentals.open.filter { [.database, .storage].contains($0.rental.kind) }.reduce(0) {
                $0 + $1.rental.perHour
            },
            localFiles: files.names(at: .workstation))
    }

    private func cloudHost(_ host: Instance) -> CloudSnapshot.Host {
        CloudSnapshot.Host(
            name: host.name ?? host.id, type: host.type.name, region: host.region.name,
            address: host.address.addressText, isRunning: host.state == .running,
            tags: host.tags.filter { $0.key != "Name" }.map { "\($0.key): \($0.value)" },
            files: files.names(at: .instance(host.id)), perHour: Prices.instance(host.type.name) ?? 0,
            securityGroup: host.securityGroup)
    }

    private func cloudAccount(_ project: Project, _ host: Instance?) -> CloudSnapshot.Account {
        CloudSnapshot.Account(
            name: project.name, accessList: project.accessList.map(\.block),
            admitsHost: host.map { project.admits($0.address) } ?? false,
            users: project.users.map {
                .init(name: $0.username, password: $0.password, writesEverywhere: $0.mayWrite(""), roles: $0.roles)
            },
            apiKeys: project.apiKeys, mayChangeClusters: project.apiKeys.contains(where: \.mayChangeClusters))
    }

    private func cloudDatabase(_ managed: AtlasCluster, _ host: Instance?) -> CloudSnapshot.Database {
        let roundTrip: Micros? = host.flatMap { RegionLatency.roundTrip($0.region.name, managed.region.name) }
        return CloudSnapshot.Database(
            name: managed.name, tier: managed.tier.name, region: managed.region.atlasName, state: managed.state,
            shards: managed.wantedShards, replicas: managed.replicas, roundTripMs: roundTrip.map { Double($0) / 1_000 })
    }

    private func cloudScript(on host: Instance, _ project: Project?, _ cluster: Cluster) -> CloudSnapshot.Script? {
        let proofs = scripts.filter { $0.instance.id == host.id }
        let runs = inserters.filter { $0.instance.id == host.id }
        if let run = runs.last, run.began >= proofs.last?.began ?? 0 {
            let state: CloudSnapshot.Script.State =
                run.phase == .ended ? .ended : run.phase == .selectingServer ? .connecting : .inserting
            var mistake: CloudSnapshot.Script.Mistake?
            if state != .inserting, run.inserted == 0, hasCluster, project?.admits(host.address) == true {
                mistake =
                    !reaches(run, cluster) ? .connectionString : refusal(of: run, cluster).map(Self.mistake(behind:))
            }
            return CloudSnapshot.Script(
                name: InserterSource.fileName, log: run.logName, state: state, mistake: mistake,
                inserted: runs.reduce(0) { $0 + $1.inserted }, running: runs.count(where: \.isRunning))
        }
        guard let run = proofs.last else { return nil }
        let state: CloudSnapshot.Script.State =
            switch run.phase {
            case .waitingForCluster: .waitingForCluster
            case .selectingServer: .connecting
            case .inserting: .inserting
            case .ended: .ended
            }
        // Each run starts with an empty collection.
        return CloudSnapshot.Script(
            name: ProofSource.fileName, log: ProofSource.logName, state: state,
            mistake: state == .ended && run.result.batches == 0 ? mistake(in: run.properties) : nil,
            inserted: Int64(run.result.batches) * ProofPlan.batch, running: run.isRunning ? 1 : 0,
            wasResizeRefused: run.wasResizeRefused)
    }

    private func mistake(in properties: ProofProperties) -> CloudSnapshot.Script.Mistake? {
        let access = atlas.authenticate(
            publicKey: properties.publicKey, privateKey: properties.privateKey, projectName: properties.projectName)
        guard case .success(let (project, key)) = access else { return .apiKey }
        if atlas.cluster == nil, !key.mayChangeClusters { return .apiKey }
        if atlas.cluster == nil, Region(atlas: properties.region) == nil { return .region }
        return refusal(of: properties, in: project).map(Self.mistake(behind:))
    }

    private static func mistake(behind failure: AccessFailure) -> CloudSnapshot.Script.Mistake {
        guard case .privilege(let database, _) = failure else { return .login }
        return .role(database == "admin" ? "shard a collection" : "write to \(database)")
    }
}
