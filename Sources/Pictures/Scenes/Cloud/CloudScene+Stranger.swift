import CloudPlatform

/// Somebody else tries the same gates as the learner and the script.
extension CloudScene {
    /// Nil if no stranger is drawn at this station.
    func admitsStranger(at station: CloudStation) -> Bool? {
        guard let learner, exists(station), stations.contains(station) else { return nil }
        switch station {
        case .firewall: return snapshot.firewall?.rules.contains { $0.source != learner }
        case .accessList:
            return snapshot.project?.accessList.contains {
                $0 != learner && snapshot.owner(of: $0, learner: learner) == nil
            }
        default: return nil
        }
    }

    /// Another known machine on the access list. It would distract from an obstacle, so it is nil while there is one.
    var otherAdmitted: String? {
        guard learner != nil, !isOnlySSH, obstacle == nil else { return nil }
        return snapshot.project?.accessList.compactMap { snapshot.owner(of: $0, learner: learner) }
            .first { $0 != hostName }
    }

    var acceptsLeakedPassword: Bool {
        passed > CloudStation.login.rawValue
            && snapshot.project?.users.contains { "leaked/" + $0.password == leak } == true
    }

    /// A user who gets in, and may write to every database.
    var unrestrictedUser: String? {
        guard learner != nil, passed > CloudStation.login.rawValue else { return nil }
        return snapshot.project?.users.first(where: \.writesEverywhere)?.name
    }

    var intrusion: String? {
        if admitsStranger(at: .firewall) == true { return "A stranger can reach \(hostName)." }
        if admitsStranger(at: .accessList) == true { return "A stranger can try passwords on \(clusterName)." }
        if acceptsLeakedPassword { return "The old password still works." }
        return otherAdmitted.map { "The access list also admits \($0)." }
    }

    /// Another host of the region, and whether the same rules apply to it.
    func drawNeighbour(on canvas: Canvas) {
        guard let host = snapshot.host,
            let other = snapshot.allHosts.first(where: { $0 != host && $0.region == host.region })
        else { return }
        let box = canvas.pick(Rect(470, 88, 150, 60), narrow: Rect(100, 130, 150, 44))
        let isShared = other.securityGroup == host.securityGroup
        let isExposed = isShared && passed > 0
        let ink = isExposed ? Ink.failure : .dim
        canvas.node(box, other.name, other.tags.first ?? "", border: ink)
        let text =
            isExposed
            ? "Your rule opens this host too" : isShared ? "In the same security group" : "In another security group"
        canvas.text(text, at: box.bottom.moved(0, 22), .bold, ink, anchor: .middle, maxWidth: 240)
        guard isShared, !canvas.isNarrow else { return }
        let fork = CloudLayout(layout: .wide).body(.host).left.moved(-30, 0)
        let corner = box.top.moved(0, -18)
        let branch = Path.line(fork, Point(fork.x, corner.y), corner, box.top) + .arrowhead(at: box.top, from: corner)
        canvas.stroke(branch, ink, isExposed ? .solid : .dashed, width: isExposed ? 2.5 : 1.2)
    }

    func drawStranger(at gate: Rect, next: Rect, getsIn: Bool, name: String?, on canvas: Canvas) {
        let ink = getsIn ? Ink.failure : .dim
        let start = Point(gate.x - 38, 56)
        let end = Point((getsIn ? next.x : gate.x) - 2, gate.centre.y - (getsIn ? 10 : 27))
        let corner = Point(start.x, end.y)
        canvas.text(
            (name ?? "A stranger") + (getsIn ? " gets in" : " is kept out"), at: start.moved(-8, -10),
            getsIn ? .bold : .small,
            ink, maxWidth: 160)
        canvas.stroke(.line(start, corner, end) + .arrowhead(at: end, from: corner), ink, width: getsIn ? 2.5 : 1.2)
    }
}

extension CloudSnapshot {
    /// Whose address this is; nil if it is a range, or a stranger's.
    func owner(of block: CIDRBlock, learner: CIDRBlock?) -> String? {
        guard block.isAddress else { return nil }
        if learner.map({ $0 == block }) ?? CIDRBlock.workstations.contains(where: { $0.contains(block) }) {
            return "your machine"
        }
        return allHosts.first { $0.address == block.addressText }?.name
    }
}
