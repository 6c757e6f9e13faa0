import CloudPlatform
import LabViews
import ShardCluster
import Wording

/// The card below the logs with the most important fact about the group, such as lost writes or the election state.
struct ReplicaCard {
    private var title = ""
    private var text = ""
    private var ink = Ink.dim
    /// A dot for each vote, Sentinel or member; nil for one that does not count.
    private var dots: [Ink?] = []
    /// A bar instead of dots, from 0 to 1.
    private var share: Double?
    private var commands: [SceneCommand] = []
    /// The number of lost writes, if the title has it.
    private var lost: Int?

    init(_ view: ReplicaView, riskInk: Ink) {
        if let values = view.values, let reader = view.reader {
            describe(values, readBy: reader, in: view)
        } else if let sequence = view.sequence, !sequence.numbers.isEmpty {
            describe(sequence)
        } else if let (title, reason) = view.obstacleToWrites {
            say(title, .failure, reason)
        } else if let member = view.memberAtRisk, view.lostAndDoomedWrites > view.lostWrites {
            let reason = "\(member.name) acknowledged them, but the new primary will never get them."
            say("\(countedWrites(view.lostAndDoomedWrites)) lost", .failure, reason)
            lost = view.lostAndDoomedWrites
        } else if let member = view.memberAtRisk, let count = member.log?.atRisk {
            let copies = view.group.members.count { $0.log?.atRisk ?? 0 > 0 }
            let holders = copies > 1 ? "\(copies) of \(view.group.members.count) members have" : "\(member.name) has"
            let soFar = view.primary?.isCutOff == true ? " so far" : ""
            let reason = "Acknowledged\(soFar), but only \(holders) \(count == 1 ? "it" : "them")."
            say("\(countedWrites(count)) at risk", riskInk, reason)
        } else if let documents = view.documents, documents.isCompared, view.primary != nil, view.lostWrites == 0 {
            describe(documents)
        } else if let loss = view.loss {
            describe(loss, in: view)
        } else if let update = view.group.update {
            let members = view.shown.map { view.group.members[$0] }
            dots = members.map { $0.tier == update.tier ? .good : nil }
            (title, ink) = ("Change to \(update.tier)", update.isBlocked ? .warning : .dim)
            text = update.isBlocked ? "Stuck: no server is being replaced." : "The servers are replaced one at a time."
            commands = [SceneCommand("Show the progress", "cluster.update()")]
        } else if let failoverSettings = view.failoverSettings {
            describe(failoverSettings, in: view)
        } else if view.topic == .hardware, let hardware = view.hardware, view.primary != nil {
            (title, share) = ("\(Figure.percent(hardware.busy)) busy", hardware.busy)
            text = "The time that the primary spends computing and reading from disk."
            commands = [SceneCommand("List the tiers", "cluster.tiers()")]
        } else {
            describeVotes(in: view)
            if let needed = view.requiredCopies, view.primary != nil { describeWrites(needing: needed, in: view) }
        }
    }

    private mutating func say(_ title: String, _ ink: Ink, _ text: String) {
        self.title = title
        self.ink = ink
        self.text = text
        dots = []
    }

    private mutating func describe(_ panel: ValuePanel, readBy reader: ReplicaClient, in view: ReplicaView) {
        guard reader.status != .ended else { return describeVotes(in: view) }
        guard let worst = panel.answers(in: view).max(by: { $0.quality.rawValue < $1.quality.rawValue }) else {
            return say("No answer", reader.status == .failing ? .failure : .warning, "No member serves this read.")
        }
        let value = panel.values[worst.member][worst.column]
        switch worst.quality {
        case .current: say("Correct read", .good, "\(value) is the current \(panel.title).")
        case .stale: say("Stale read", .failure, "The \(panel.title) is no longer \(value).")
        case .dirty: say("Dirty read", .failure, "No majority has the value \(value), so it can be rolled back.")
        }
    }

    private mutating func describe(_ panel: SequencePanel) {
        if let flaw = panel.flaw { return say(flaw.text, .failure, "Each number must be stored exactly once.") }
        say("Each stored once", .good, "No gap or duplicate in the last \(counted(panel.numbers.count, "number")).")
    }

    private mutating func describe(_ panel: DocumentPanel) {
        let wrong = panel.rows.count { ($0.error ?? 0) != 0 }
        if let pending = panel.pending { return say("Not finished", .warning, "Work is still waiting in \(pending).") }
        guard wrong > 0 else { return say("\(panel.rows.count) correct", .good, "Each \(panel.field) is as expected.") }
        say("\(wrong) of \(panel.rows.count) wrong", .failure, "The \(panel.field) differs from what it should be.")
    }

    /// Replaces the votes during a partition, and in a step about the latency between regions.
    private mutating func describeWrites(needing needed: Int, in view: ReplicaView) {
        let group = view.group
        let side = group.members.count {
            $0.state == .running && $0.log != nil && $0.isCutOff == view.primary?.isCutOff
        }
        let trips = group.links.filter { $0.from == group.primary || $0.to == group.primary }.map { $0.roundTrip ?? 0 }
        if view.isWriting, needed > 1, group.members.contains(where: \.isCutOff) {
            let counts = "A write needs \(needed) members, and the primary's side has \(side)."
            say(needed > side ? "Writes block" : "Writes go on", needed > side ? .failure : .good, counts)
        } else if view.isWriting || view.isAboutMajority, needed > view.availableCopies {
            say("Writes block", .failure, Self.shortage(needing: needed, in: view))
        } else if view.topic == .latency, view.primary?.region != nil, needed > 0, needed <= side {
            guard needed > 1 else { return say("Only 1 copy", .warning, "A write waits for no other member.") }
            let trip = Figure.decimal(1_000 * trips.sorted()[needed - 2], places: 0)
            say("\(needed) copies", .accent, "Each write waits for a member that is \(trip) ms away.")
        }
    }

    private static func shortage(needing needed: Int, in view: ReplicaView) -> String {
        let start = "A write needs \(needed) members, and"
        let voters = view.group.members.filter { view.isAboutVotes && $0.votes && $0.state == .running }
        if voters.contains(where: \.isDelayed) { return "\(start) gets \(view.availableCopies). One voter is delayed." }
        if voters.contains(where: { $0.role == .arbiter }) {
            return "\(start) gets \(view.availableCopies). The arbiter has no data."
        }
        return "\(start) only \(view.availableCopies) can confirm it."
    }

    private mutating func describe(_ loss: ReplicaGroup.Loss, in view: ReplicaView) {
        if loss.acknowledged > 0 {
            let (subject, object) = view.lostWrites == 1 ? ("It was", "it") : ("They were", "them")
            let holder = view.lostWrites > loss.acknowledged ? "an old primary" : view.holder(loss.member)
            say(
                "\(countedWrites(view.lostWrites)) lost", .failure,
                "\(subject) acknowledged, but only \(holder) had \(object).")
            lost = view.lostWrites
        } else {
            title = "\(countedWrites(loss.writes)) discarded"
            text = "No client had been told that \(loss.writes == 1 ? "it was" : "they were") saved."
        }
        commands = [
            view.isDatabase
                ? SceneCommand("List the losses", "events.list(\"DATABASE_WRITES_LOST\")")
                : SceneCommand("List the rollbacks", "cluster.rollbacks()")
        ]
    }

    private mutating func describe(_ failoverSettings: ReplicationSnapshot.FailoverSettings, in view: ReplicaView) {
        commands = [SceneCommand("List the settings", "help(\"databases.configure\")")]
        if view.topic == .cpu || view.topic == .lag,
            let busiest = view.group.members.first(where: { $0.cpu == view.maxCPU })
        {
            (title, share) = ("CPU \(Figure.percent(view.maxCPU / 100))", view.maxCPU / 100)
            text = "\(busiest.name) is the busiest server."
            if view.maxCPU >= 90 { ink = .warning }
            let loads: [Double] = view.group.members.filter { $0.role == .secondary && $0.state == .running }
                .compactMap { $0.cpu }
            let total: Double = loads.reduce(0, +)
            if view.topic == .cpu, busiest.role == .secondary, total < 70 * Double(loads.count - 1) {
                text = "With one replica fewer, it would be at most \(Figure.whole(Int(total) / (loads.count - 1))) %."
                ink = .warning
            }
        } else if failoverSettings.sentinels > 0 {
            title = "Sentinels"
            dots = (0..<failoverSettings.sentinels).map { $0 < failoverSettings.runningSentinels ? .good : nil }
            text = "\(failoverSettings.runningSentinels) of \(failoverSettings.sentinels) are watching the primary."
        } else {
            title = failoverSettings.isAutomatic ? "Automatic failover" : "Health checks"
            text =
                failoverSettings.isAutomatic
                ? "A replica takes over when the primary's lease runs out."
                : "The balancer takes a server out after \(counted(failoverSettings.maxFailedChecks, "failed check"))."
        }
    }

    private mutating func describeVotes(in view: ReplicaView) {
        let group = view.group
        let needed = "\(group.majority) of \(view.voters.count)"
        let runningVoters = view.voters.map { index -> Ink? in group.members[index].state == .down ? nil : .good }
        commands = [SceneCommand("List the events", "cluster.events({ last: \"5m\" })")]
        guard let primary = view.primary else {
            let running = view.voters.map { group.members[$0] }.filter { $0.state != .down }
            let reason =
                if running.count < group.majority {
                    "A candidate needs \(needed) votes, and only \(running.count) can be cast."
                } else if !running.contains(where: { $0.role != .arbiter && view.priority(of: $0) > 0 }) {
                    "A majority is up, but none of these members may become primary."
                } else {
                    "A candidate needs \(needed) votes. Until then, no write succeeds."
                }
            say("No primary", .failure, reason)
            dots = view.isAboutVotes ? runningVoters : view.voters.map { _ in nil }
            return
        }
        title = view.showsTerms ? "Term \(primary.term)" : "Majority: \(needed)"
        if view.isAboutVotes {
            dots = runningVoters
            text = "Voters that are up: \(runningVoters.compactMap(\.self).count) of \(view.voters.count)."
        } else if let election = group.election, election.voters.allSatisfy(view.voters.contains) {
            // After a member has lost its vote, the last election would contradict the title.
            dots = view.voters.map { election.voters.contains($0) ? primary.ink : nil }
            text = "\(primary.name) won \(counted(election.voters.count, "vote"))."
            if view.showsTerms { text += " A majority is \(needed)." }
        } else if !view.showsTerms {
            text = "It takes a majority of the members to elect a primary."
        } else {
            text = "A majority is \(needed) members. Each election starts a new term."
        }
    }

    func draw(on canvas: Canvas) {
        // The narrow layout has room for the title only.
        let box: Rect = canvas.pick(Rect(466, 216, 254, 84), narrow: Rect(0, 208, 352, 24))
        let inner = box.inset(14, 0)
        var title: String = self.title
        if let lost {
            let own = Figure.grouped(Double(lost))
            let figure = canvas.figure(own, of: "lost", value: Double(lost))
            if figure != own { title = figure.map { "\($0) lost" } ?? "Writes lost" }
        }
        canvas.part("card", name: "status", label: "\(title). \(text)", commands: commands) {
            canvas.rect(box, .wash, ink, radius: 10, key: "box")
            let dotsWidth = Double(dots.count) * 15
            let width = share == nil ? inner.width - dotsWidth : 100
            let isLarge = !canvas.isNarrow && ink != .dim && TextStyle.big.width(of: title) <= width
            let top: Double = inner.y + canvas.pick(22, narrow: 12)
            canvas.text(
                title, at: Point(inner.x, top), isLarge ? .big : .bold, ink == .dim ? .text : ink, maxWidth: width)
            for (index, dot) in dots.enumerated() {
                let centre = Point(inner.maxX - dotsWidth + Double(index) * 15 + 9, top)
                canvas.circle(centre, radius: 5.5, dot == nil ? .outline : .solid, dot ?? .dim, key: "dot-\(index)")
            }
            if let share { drawMeter(share, in: Rect(inner.x + 104, top - 5, inner.width - 104, 10), on: canvas) }
            guard !canvas.isNarrow else { return }
            canvas.paragraph(text, at: Point(inner.x, top + 26), .small, .text, width: inner.width, maxLines: 2)
        }
    }

    private func drawMeter(_ share: Double, in box: Rect, on canvas: Canvas) {
        canvas.rect(box, .solid, .card, radius: 5)
        canvas.rect(Rect(box.x, box.y, box.width * min(share, 1), box.height), .solid, .accent, radius: 5, key: "meter")
        guard let goal = canvas.goal(for: "cpu") else { return }
        let x = box.x + box.width * min(max(goal.limit / 100, 0), 1)
        canvas.stroke(.line(Point(x, box.y - 6), Point(x, box.maxY + 6)), .text, .dashed)
    }
}

extension ReplicaView {
    /// The setting that keeps a database from taking writes.
    fileprivate var obstacleToWrites: (title: String, reason: String)? {
        guard let settings = failoverSettings else { return nil }
        let isReachable = primary.map { !$0.isCutOff } ?? false
        if !isReachable, settings.sentinels > 0, 2 * settings.runningSentinels <= settings.sentinels {
            return (
                "No failover",
                "Sentinels left: \(settings.runningSentinels) of \(settings.sentinels). That is not a majority."
            )
        }
        guard let primary, isWriting else { return nil }
        let replicas = group.members.count {
            isReachable && $0.role == .secondary && $0.state == .running && !$0.isCutOff
        }
        if primary.refusesWrites, settings.minimumReplicas > replicas {
            let needed = counted(settings.minimumReplicas, "replica")
            return ("Writes refused", "The primary needs \(needed), and reaches \(replicas).")
        }
        guard settings.standbys > replicas else { return nil }
        return (
            "Writes hang",
            "A write waits for \(counted(settings.standbys, "replica")), and the primary reaches \(replicas)."
        )
    }
}
