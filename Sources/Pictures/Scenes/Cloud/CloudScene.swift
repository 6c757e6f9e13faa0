import CloudPlatform
package import LabSandbox
import LabViews
import Wording

/// The network path from the learner's machine to an Atlas cluster, and how far a connection gets.
package struct CloudScene: Scene {
    package static let kind = "cloud"
    package static let title = "Cloud setup"
    package static let keywords = [
        "ec2.", "atlas.createProject", "atlas.createApiKey", "atlas.createDatabaseUser", "atlas.addAccessListEntry",
    ]

    let snapshot: CloudSnapshot
    /// The names of the host, the project and the cluster, whether they exist or are planned.
    let hostName: String
    let projectName: String
    let clusterName: String
    /// The learner's address, if `parts` has one.
    let learner: CIDRBlock?
    /// Whether the path ends at the host.
    let isOnlySSH: Bool
    /// The part `leaked/PASSWORD`.
    let leak: String?
    let hidesReasons: Bool

    private static let noReasons = "no-reasons"

    var stations: [CloudStation] { isOnlySSH ? [.firewall, .host] : CloudStation.allCases }

    package static func subjects(in sandbox: Sandbox) -> [String] { sandbox.platform.cloudSubjects }

    package init(_ sandbox: Sandbox, focus: Focus) {
        snapshot = sandbox.platform.cloudSnapshot(sandbox.cluster, names: focus.names)
        func planned(_ position: Int) -> String? { focus.names.dropFirst(position).first }
        isOnlySSH = planned(4) == "ssh"
        leak = focus.names.first { $0.hasPrefix("leaked/") }
        hidesReasons = focus.names.contains(Self.noReasons)
        learner = planned(3).flatMap { CIDRBlock($0) }
        hostName = snapshot.host?.name ?? planned(0) ?? "load-host"
        projectName = snapshot.project?.name ?? planned(1) ?? "my-project"
        clusterName = snapshot.cluster?.name ?? planned(2) ?? "cluster"
    }

    /// The whole path is drawn from the first step on, so a step may name stations that only later steps create.
    package var plannedParts: [String] { [hostName, projectName, clusterName] }

    package var extraParts: [String] { learner.map { [$0.addressText, leak ?? "ssh", Self.noReasons] } ?? [] }

    package var captionIsFailure: Bool { danger != nil }

    package var caption: String { progress + (danger.map { " " + $0 } ?? "") }

    private var danger: String? { intrusion ?? unrestrictedUser.map { "The user \($0) may write to every database." } }

    private var progress: String {
        if let obstacle { return "A test connection stops: \(obstacle.reason)." }
        if isOnlySSH { return "You can log in to \(hostName)." }
        guard let script = snapshot.script else { return "A test connection gets all the way to \(clusterName)." }
        return "The path is open, and \(script.name) \(script.state == .ended ? "has ended" : "is running")."
    }

    /// How many stations a test connection passes.
    var passed: Int { obstacle?.station.rawValue ?? stations.count }

    package var headlines: [Headline] {
        let steps = Headline(
            "\(passed) of \(stations.count)", "Connection steps passed",
            isFailure: obstacle?.isRefusal == true)
        guard let script = snapshot.script else { return [steps] }
        return [steps, Headline(Figure.whole(Int(script.inserted)), "Inserted documents", measure: "documents")]
    }

    package var level: Level? {
        let isFailing = obstacle?.isRefusal == true
        guard let script = snapshot.script else {
            return Level("Connection steps passed", Double(passed), isFailing: isFailing)
        }
        return Level("Documents", Double(script.inserted), isFailing: isFailing, measure: "documents")
    }

    package var tables: [SceneTable] {
        let rows: [[String]] = stations.map { station in
            let test = station.rawValue < passed ? "passes" : station.rawValue == passed ? "stops here" : ""
            return [title(of: station), test, details(of: station).map(\.text).joined(separator: ", ")]
        }
        return [SceneTable("From you to the cluster", columns: ["Stop", "Test connection", "Details"], rows: rows)]
    }

    package func events(since earlier: Self) -> [SceneEvent] {
        let old = earlier.snapshot
        var events: [SceneEvent] = []
        if let script = snapshot.script, let before = old.script, script.state != before.state {
            switch script.state {
            case .inserting: events.append(SceneEvent("\(script.name) has connected and starts to insert."))
            case .connecting: events.append(SceneEvent("\(script.name) tries to connect, but gets no answer."))
            case .ended where script.inserted == 0:
                let reason: String = obstacle?.reason ?? "\(script.log) says why"
                events.append(SceneEvent("\(script.name) gives up: \(reason).", isFailure: true))
            case .ended: events.append(SceneEvent("\(script.name) has ended."))
            case .waitingForCluster: break
            }
        }
        if let cluster = snapshot.cluster, cluster.state == .idle, old.cluster?.state == .creating {
            events.append(SceneEvent("Atlas has created \(cluster.name) in \(cluster.region)."))
        }
        if let host = snapshot.host, host.isRunning, old.host?.isRunning == false {
            events.append(SceneEvent("\(host.name) has started, with the address \(host.address)."))
        }
        return events
    }
}
