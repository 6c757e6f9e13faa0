import Classroom
import Grading
import LabEngine
import LabFormat
import LabHosting
import LabServer
import LabViews
import Storage
import Wording

/// The regrade of a lab: its start, its progress, its preview or its result.
struct RegradePage {
    private typealias Action = RegradeRoutes.Action

    private let request: ClassRequest
    private let edition: LabEdition
    private let names: [PersonID: String]

    private var lab: String { edition.lab.id }

    init(_ request: ClassRequest, edition: LabEdition) throws {
        (self.request, self.edition) = (request, edition)
        names = try request.classes.members(of: request.labClass.id).labels
    }

    /// Nil if no replay is waiting.
    static func meter(_ request: ClassRequest) throws -> ReplayMeter? {
        let lab: String = request.context.labID ?? ""
        let progress: ReplayProgress = try request.classes.regradeProgress(of: lab, in: request.labClass.id)
        return progress.isRunning ? ReplayMeter(progress, source: request.address.regrade(of: lab) + "/progress") : nil
    }

    func html(notice: Notice?) throws -> String {
        let meter: ReplayMeter? = try Self.meter(request)
        let title = "Regrade \u{201C}\(request.catalogue.title(ofLab: lab))\u{201D}"
        let content: Markup =
            try meter?.card
            ?? state(LabRegrade(to: edition, in: request.labClass, grader: request.grader, now: request.now))
        return request.frame(.gradebook).page(
            title, script: meter == nil ? nil : ReplayMeter.script, notice: notice,
            """
            \(request.address.backLink())
            <div class="page-head"><h1>\(title)</h1></div>
            <p class="lede">Replays each attempt in the new edition, at the times of its inputs. An attempt moves there only if
            it loses no passed step and no share of the grade.</p>
            <div class="stack regrade">\(content)</div>
            """)
    }

    private func state(_ regrade: LabRegrade) throws -> Markup {
        let outdated: String = counted(regrade.unreplayed.count, "attempt")
        let uploads: Markup? =
            regrade.uploadCount == 0
            ? nil : "<p class=\"dim\">Uploaded submissions are not regraded. This lab has \(regrade.uploadCount).</p>"
        if !regrade.moving.isEmpty || !regrade.staying.isEmpty {
            let confirm: Markup = bar(
                "<b>This is a preview.</b> Nothing changes until you confirm.",
                "\(Markup.hidden(Decision.digestField, regrade.digest))\(Markup.submit(Action.confirm, "Confirm regrade", style: "main"))"
            )
            let again: Markup = bar(
                "Not included: \(outdated) with new inputs since the replay.", .submit(Action.replay, "Replay again"))
            let outcome: Markup = outcome(
                regrade.differences, moves: regrade.moving.count, stays: regrade.staying, isPreview: true)
            return "\(confirm)\(if: !regrade.unreplayed.isEmpty, again)\(outcome)\(uploads)"
        }
        let start: Markup = bar(
            "<b>\(outdated) in an earlier edition.</b> You will see a preview before any grade changes.",
            .submit(Action.replay, "Preview regrade", style: "main"))
        guard !regrade.moved.isEmpty || !regrade.stayed.isEmpty else {
            let nothing: Markup =
                "<div class=\"card empty\"><h2>Nothing to regrade</h2><p>All attempts use the current edition.</p></div>"
            return "\(regrade.unreplayed.isEmpty ? nothing : start)\(uploads)"
        }
        let gains: [GradeDifference] = regrade.gains.map {
            GradeDifference(name: names[$0.person] ?? "", change: $0, direction: .raised)
        }
        let again: Markup = bar(
            "Attempts that stayed may be able to move after further work.", .submit(Action.replay, "Replay again"))
        return """
            \(if: !regrade.unreplayed.isEmpty, start)
            \(outcome(gains, moves: regrade.moved.count, stays: regrade.stayed, isPreview: false))
            \(if: regrade.unreplayed.isEmpty && !regrade.stayed.isEmpty, again)\(uploads)
            """
    }

    private func bar(_ text: Markup, _ controls: Markup) -> Markup {
        """
        <form class="card action-bar" method="post" action="\(url: request.address.regrade(of: lab))">
          <p>\(text)</p>\(if: request.labClass.ended == nil, controls)</form>
        """
    }

    private func outcome(_ gains: [GradeDifference], moves: Int, stays: [LabRegrade.UnmovedAttempt], isPreview: Bool)
        -> Markup
    {
        let head: Markup = "<th scope=\"col\">Learner</th><th scope=\"col\">Reason</th>"
        let rows: [Markup] = stays.map { stay in
            let path: String = request.address.work(of: stay.work.person, lab: lab, attempt: stay.work.attempt.id)
            return """
                <tr><th scope="row"><a href="\(url: path)"><bdi>\(names[stay.work.person] ?? "")</bdi></a></th>
                  <td class="wrap">\(stay.reason)</td></tr>
                """
        }
        let title = "On the old edition"
        return """
            <ul class="tallies" role="list">
              \(Markup.tally(gains.count, "\(inflected("grade", for: gains.count)) \(isPreview ? "would rise" : "rose")", style: "done"))
              \(Markup.tally(moves, "\(inflected("attempt", for: moves)) \(isPreview ? "would move" : "moved")"))
              \(Markup.tally(stays.count, "\(isPreview ? "would stay" : "stayed") on the old edition"))
            </ul>
            \(if: !gains.isEmpty, "<h2>Higher grades</h2>\(GradeChangeTable(differences: gains).markup)")
            \(if: !stays.isEmpty, "<h2>\(title)</h2>\(Markup.sheet(title, head: head, rows: rows))")
            """
    }
}
