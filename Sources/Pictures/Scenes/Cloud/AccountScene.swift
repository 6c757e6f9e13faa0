import CloudPlatform
package import LabSandbox
import LabViews
import Wording

/// Everything in the cloud account that costs money or grants access.
package struct AccountScene: Scene {
    private struct Item {
        let name: String
        let lines: [String]
        var risk: String?
        var shards: Int = 0
        var commands: [SceneCommand] = []

        var details: [String] { lines + (risk.map { [$0] } ?? []) }
    }

    package static let kind: String = "account"
    package static let title: String = "Cloud account"
    package static let keywords: [String] = []

    private let snapshot: CloudSnapshot
    /// The `owner` tag of the learner's hosts, if `parts` has `owner/TEAM`.
    private let team: String?
    /// The learner's address, if `parts` has one.
    private let learner: CIDRBlock?
    /// The part `leaked/DESCRIPTION`, which names an API key.
    private let leak: String?

    package static func subjects(in sandbox: Sandbox) -> [String] { sandbox.platform.cloudSubjects }

    package init(_ sandbox: Sandbox, focus: Focus) {
        snapshot = sandbox.platform.cloudSnapshot(sandbox.cluster, names: focus.names)
        learner = focus.names.lazy.compactMap { CIDRBlock($0) }.first
        leak = focus.names.first { $0.hasPrefix("leaked/") }
        team = focus.names.first { $0.hasPrefix("owner/") }.map { String($0.dropFirst("owner/".count)) }
    }

    package var extraParts: [String] { [team.map { "owner/" + $0 }, learner?.addressText, leak].compactMap(\.self) }

    private func isOwn(_ host: CloudSnapshot.Host) -> Bool {
        team.map { team in host.tags.allSatisfy { !$0.hasPrefix("owner: ") || $0 == "owner: " + team } } ?? true
    }

    private var cluster: CloudSnapshot.Database? { snapshot.cluster?.state == .deleting ? nil : snapshot.cluster }
    var perHour: Double {
        snapshot.allHosts.filter(isOwn).reduce(cluster == nil ? 0 : snapshot.clusterPerHour) { $0 + $1.perHour }
    }

    package var captionIsFailure: Bool { snapshot.script?.wasResizeRefused == true }

    package var caption: String {
        if captionIsFailure {
            return "Atlas refused the script's request for a shard: its API key may not change clusters."
        }
        let hosts = snapshot.allHosts.count(where: isOwn)
        guard hosts > 0 || cluster != nil else { return "Your team pays nothing." }
        let items = "\(counted(hosts, "host")) and \(counted(cluster?.shards ?? 0, "shard"))"
        return "Your team pays \(Figure.dollars(perHour)) per hour, for \(items)."
    }

    package var headlines: [Headline] {
        [
            Headline(Figure.dollars(perHour), "Your cost per hour"),
            Headline(Figure.dollars((168 * perHour).rounded()), "Per week, even if idle"),
        ]
    }

    /// Removing something takes no time, so a chart would keep showing the old cost.
    package var level: Level? { nil }

    package var tables: [SceneTable] {
        let rows = (hosts + atlas + [machine]).map { [$0.name, $0.details.joined(separator: ", ")] }
        return [SceneTable("What the account has", columns: ["Name", "Details"], rows: rows)]
    }

    package func events(since earlier: Self) -> [SceneEvent] {
        caption == earlier.caption ? [] : [SceneEvent(caption, isFailure: captionIsFailure)]
    }

    private var machine: Item {
        let logs = snapshot.localFiles.filter { $0.hasSuffix(".log") }
        return Item(name: "Your machine", lines: logs.isEmpty ? ["no log saved"] : logs)
    }

    private var hosts: [Item] {
        let lost = snapshot.terminatedHosts.filter { !isOwn($0) }.map {
            Item(name: $0.name, lines: [$0.tags.first ?? "", "terminated"], risk: "it was not yours")
        }
        return lost
            + snapshot.allHosts.map { host in
                let logs = host.files.filter { $0.hasSuffix(".log") }.prefix(1)
                let downloads = logs.map {
                    SceneCommand("Download \($0) (scp)", "files.write(\($0), files.read(\($0), \(host.name)))")
                }
                return Item(
                    name: host.name,
                    lines: [host.tags.first ?? "no tags", Figure.dollars(host.perHour) + " per hour"] + logs,
                    commands: downloads + [
                        SceneCommand(
                            "Terminate it (aws ec2 terminate-instances)", "ec2.terminateInstance(\(host.name))")
                    ])
            }
    }

    private var atlas: [Item] {
        guard let project = snapshot.project else { return [] }
        var items: [Item] = []
        if let cluster {
            let size = (cluster.state == .updating ? "changing to " : "cluster of ") + counted(cluster.shards, "shard")
            items.append(
                Item(
                    name: cluster.name, lines: [size, Figure.dollars(snapshot.clusterPerHour) + " per hour"],
                    risk: captionIsFailure ? "new shard refused" : nil,
                    shards: captionIsFailure ? 0 : min(cluster.shards, 6),
                    commands: [
                        SceneCommand(
                            "Delete it (atlas clusters delete)", "atlas.deleteCluster(\(project.name), \(cluster.name))"
                        )
                    ]))
        }
        for key in project.apiKeys {
            let roles = key.roles.map {
                "role: " + $0.split(separator: "_").dropFirst().joined(separator: " ").lowercased()
            }
            let lines =
                roles.count > 2 ? [roles[0], "and \(roles.count - 1) more roles"] : roles + ["id: " + key.publicKey]
            let readsData = key.roles.contains { $0 == "GROUP_OWNER" || $0.hasPrefix("GROUP_DATA") }
            let leakRisk = leak == "leaked/" + key.description ? "known to others" : nil
            items.append(
                Item(
                    name: "API key", lines: Array(lines.prefix(2)),
                    risk: readsData ? "can get at the data" : leakRisk,
                    commands: [
                        SceneCommand(
                            "Delete it (atlas projects apiKeys delete)",
                            "atlas.deleteApiKey(\(project.name), \(key.publicKey))")
                    ]))
        }
        for block in project.accessList {
            let owner = snapshot.owner(of: block, learner: learner)
            items.append(
                Item(
                    name: "Access list entry", lines: [block.description] + (owner.map { ["admits " + $0] } ?? []),
                    risk: owner == nil ? "admits a stranger" : nil,
                    commands: [
                        SceneCommand(
                            "Delete it (atlas accessLists delete)",
                            "atlas.deleteAccessListEntry(\(project.name), \(block.description))")
                    ]))
        }
        return items
    }

    package func draw(on canvas: Canvas, target: Self?) {
        let zones = Rect(0, 0, canvas.bounds.width, canvas.bounds.height - 22).rows(2, gap: canvas.pick(10, narrow: 4))
        draw(hosts, titled: "AWS", in: zones[0], .owner(0), on: canvas)
        draw(atlas, titled: "Atlas", in: zones[1], .owner(1), on: canvas)
        let saved = "\(machine.name): \(machine.lines.joined(separator: ", "))"
        canvas.text(saved, at: Point(12, canvas.bounds.maxY - 8), .bold, maxWidth: 330)
    }

    private func draw(_ items: [Item], titled title: String, in zone: Rect, _ ink: Ink, on canvas: Canvas) {
        let gap = canvas.pick(12.0, narrow: 2)
        let boxes = Rect(gap, zone.y + 20 + gap, zone.width - 2 * gap, zone.height - 20 - 2 * gap)
            .columns(min(max(items.count, canvas.pick(4, narrow: 3)), 6), gap: gap)
        canvas.rect(zone, .wash, ink, radius: 12)
        let more = items.count > boxes.count ? " (\(boxes.count) of \(items.count))" : ""
        canvas.text(title + more, at: Point(12, zone.y + 10 + gap / 2), .bold, ink, maxWidth: 200)
        for (item, box) in zip(items, boxes) {
            canvas.part(item.name, label: ([item.name] + item.details).joined(separator: ", "), commands: item.commands)
            {
                canvas.rect(
                    box, item.risk == nil ? .outline : .tinted, item.risk == nil ? ink : .failure, radius: 9, key: "box"
                )
                let top = box.top.moved(0, 12 + gap / 2)
                canvas.text(item.name, at: top, .bold, anchor: .middle, maxWidth: box.width - 2, key: "title")
                for (index, unit) in zip(
                    0..<item.shards,
                    Rect(box.x + 8, top.y + 48, box.width - 16, 12).columns(max(item.shards, 1), gap: 4, maxWidth: 30))
                {
                    canvas.rect(
                        unit, cluster?.state == .updating && index == item.shards - 1 ? .hatched : .solid, ink,
                        key: "shard")
                }
                for (row, line) in zip(1..., item.details) {
                    canvas.text(
                        line, at: top.moved(0, 18 * Double(row)), .small, line == item.risk ? .failure : .text,
                        anchor: .middle, maxWidth: box.width - 2, key: "line")
                }
            }
        }
    }
}
