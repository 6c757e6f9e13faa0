import CloudPlatform

/// Somebody else tries the same gates as the learner and the script.
extension CloudScene {
    /// Nil if no stranger is drawn at this station.
    func admitsStranger(at station: CloudStation) -> Bool? {
        guard let learner, exists(station) else { return nil }
        switch station {
        case .firewall: return snapshot.firewall?.rules.contains { $0.source != learner }
        case .accessList:
            return snapshot.project?.accessList.contains { $0 != learner && snapshot.owner(of: $0) == nil }
        default: return nil
        }
    }

    var intrusion: String? {
        if admitsStranger(at: .firewall) == true { return "A stranger can reach \(hostName)." }
        return admitsStranger(at: .accessList) == true ? "A stranger can try passwords on \(clusterName)." : nil
    }

    func drawStranger(at gate: Rect, next: Rect, getsIn: Bool, on canvas: Canvas) {
        let ink = getsIn ? Ink.failure : .dim
        let start = Point(gate.x - 38, 56)
        let end = Point((getsIn ? next.x : gate.x) - 2, gate.centre.y - (getsIn ? 10 : 27))
        let corner = Point(start.x, end.y)
        canvas.text(
            getsIn ? "A stranger gets in" : "A stranger is kept out", at: start.moved(-8, -10), getsIn ? .bold : .small,
            ink, maxWidth: 160)
        canvas.stroke(.line(start, corner, end) + .arrowhead(at: end, from: corner), ink, width: getsIn ? 2.5 : 1.2)
    }
}

extension CloudSnapshot {
    /// Whose address this is; nil if it is a range, or a stranger's.
    func owner(of block: CIDRBlock) -> String? {
        guard block.isAddress else { return nil }
        if CIDRBlock.workstations.contains(where: { $0.contains(block) }) { return "your machine" }
        return allHosts.first { $0.address == block.addressText }?.name
    }
}
