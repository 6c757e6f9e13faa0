import BSON
import PlatformCore
import SimKernel

/// Kills, pauses, resumes and starts a node's process.
extension ElasticStore {
    /// Kills the process. With a `span`, it restarts after that time.
    mutating func kill(node index: Int, for span: Micros?) {
        change(.down, at: index)
        let node = nodes.nodes[index]
        if let span { outbox.schedule(.nodeStarts(node: node.id, incarnation: node.incarnation), at: now + span) }
        nodeFailed(node.id, because: "\(node.name) has died")
    }

    /// Pauses the process: it sends no heartbeats or answers, but loses nothing. With a `span`, it resumes afterwards.
    mutating func pause(node index: Int, for span: Micros?) {
        change(.paused, at: index)
        let node = nodes.nodes[index]
        if let span { outbox.schedule(.nodeResumes(node: node.id, incarnation: node.incarnation), at: now + span) }
        stallMoves(of: node.id)
    }

    /// Starts a process that is down.
    mutating func start(node index: Int) {
        change(.starting, at: index)
        let node = nodes.nodes[index]
        outbox.schedule(.nodeUp(node: node.id, incarnation: node.incarnation), at: now + NodeRegistry.startTime)
    }

    /// Runs a process that was starting or paused.
    mutating func run(node index: Int) {
        change(.running, at: index)
        let node = nodes.nodes[index]
        beat(node: node.id, incarnation: node.incarnation)
        resumeGossip()
        resumeMoves(of: node.id)
    }

    private mutating func change(_ process: Node.Process, at index: Int) {
        let before = nodes.nodes[index].process
        nodes.nodes[index].process = process
        nodes.nodes[index].incarnation += 1
        let new = Node.Outage(
            start: now, lastHeartbeat: nodes.nodes[index].lastHeartbeat, beganAsPause: process == .paused)
        if var outage = before == .running ? new : nodes.nodes[index].outages.popLast() {
            if process == .down, outage.killedAt == nil { outage.killedAt = now }
            outage.seconds = (now - outage.start).inSeconds
            if process == .starting { outage.wasRestarted = true }
            nodes.nodes[index].outages = nodes.nodes[index].outages.suffix(Node.maxOutages - 1) + [outage]
        }
        notify(
            .nodeProcess,
            [
                ("node", .string(nodes.nodes[index].name)), ("from", .string(before.rawValue)),
                ("to", .string(process.rawValue)),
            ])
    }
}
