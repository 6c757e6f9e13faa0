import Classroom
import Grading
import LabEngine
import LabHosting
import LabServer
import LabViews
import Storage
import Wording

/// Starts the verification of a class, and shows its progress and what it has found.
struct VerifyPage {
    private let membership: Membership
    private let progress: ReplayProgress
    private let copying: CopyingList
    private var (verified, waiting, refusedUploads) = (0, 0, 0)
    private var differences: [Markup] = []

    private var address: ClassAddress { ClassAddress(membership.labClass) }
    private var hasWork: Bool { verified + waiting + differences.count + refusedUploads > 0 }

    init(
        membership: Membership, progress: ReplayProgress, items: [ReplayItem], checks: [Int64: AttemptCheck],
        copying: CopyingList, catalogue: Catalogue
    ) {
        (self.membership, self.progress, self.copying) = (membership, progress, copying)
        for item in items {
            switch item {
            case .upload(let upload):
                guard let result = upload.result, let best = result.attempts.first else {
                    refusedUploads += 1
                    continue
                }
                add(
                    VerificationState(result), name: result.learner ?? "",
                    lab: catalogue.title(ofLab: result.lab ?? ""),
                    points: best.points, link: address.upload(upload.id))
            case .attempt(let stored, let name):
                let (id, lab) = (stored.attempt.id, stored.attempt.header.lab)
                add(
                    VerificationState(stored.status, check: checks[id]), name: name, lab: catalogue.title(ofLab: lab),
                    points: stored.status.points, link: address.work(of: stored.person, lab: lab, attempt: id))
            }
        }
    }

    private mutating func add(_ state: VerificationState, name: String, lab: String, points: Int, link: String) {
        switch state {
        case .verified: verified += 1
        case .unverified, .changed: waiting += 1
        case .differs(let reason):
            differences.append(
                """
                <tr><th scope="row">\(name)</th><td><a href="\(url: link)">\(lab)</a></td>
                  <td class="number">\(points)</td><td class="wrap">\(reason)</td></tr>
                """)
        }
    }

    var html: String {
        let meter = ReplayMeter(progress, of: .all, in: membership.labClass)
        let dates = ClassDate(timeZone: membership.labClass.timeZone)
        let last: Markup? = progress.verified.map { "<p class=\"dim\">last started \(dates.text($0))</p>" }
        let start: Markup = """
            <form class="buttons" method="post" action="\(url: address.path("verify"))">
              <button class="main">\(progress.verified == nil ? "Verify now" : "Verify again")</button>
            </form>
            """
        return ClassFrame(membership: membership, tab: .gradebook).page(
            "Verify", script: meter == nil ? nil : ReplayMeter.script,
            """
            \(address.backLink())
            <div class="page-head"><h1>Verify</h1>\(last)\(if: membership.canGrade && hasWork, start)</div>
            <p class="lede">Replays every attempt and upload to confirm that it earns its points, and looks for signs of copying.</p>
            \(meter?.card ?? results)
            """)
    }

    private var results: Markup {
        guard hasWork else {
            return "<div class=\"card empty\"><h2>Nothing to verify</h2><p>Nobody has started a lab yet.</p></div>"
        }
        let refused: Markup = """
            <p class="notice">\(counted(refusedUploads, "upload was", plural: "uploads were")) refused. <a
              href="\(url: address.path("uploads"))">Review uploads</a></p>
            """
        return """
            <ul class="tallies" role="list">
              \(Markup.tally(verified, "verified", style: "done"))
              \(Markup.tally(waiting, progress.verified == nil ? "not verified yet" : "new or changed"))
              \(Markup.tally(differences.count, inflected("differs", for: differences.count, plural: "differ"), style: "error"))
              \(copying.tally)
            </ul>
            \(if: refusedUploads > 0, refused)
            \(if: !differences.isEmpty, table)
            \(copying.markup)
            """
    }

    private var table: Markup {
        """
        <section class="card listing">
          <header><h2 id="differences">Attempts that differ</h2>
            <p class="dim">Either the stored work was altered, or the lab or ShardLab has changed since.
              The recorded points still count. In a modified copy of the lab, only those that were verified earlier do.</p></header>
          <div class="sheet" tabindex="0" role="region" aria-labelledby="differences"><table>
            <thead><tr><th scope="col">Learner</th><th scope="col">Lab</th>
              <th scope="col" class="number">Recorded points</th><th scope="col">Why</th></tr></thead>
            <tbody>\(differences)</tbody>
          </table></div>
        </section>
        """
    }
}

extension Markup {
    /// A number on a card. Zero is never coloured.
    static func tally(_ count: Int, _ label: String, style: String = "") -> Markup {
        "<li class=\"card\"><b\(class: count > 0 ? style : "")>\(count)</b> \(label)</li>"
    }
}
