import Classroom
import Grading
import LabFormat
import LabHosting
import LabServer
import LabViews
import Wording

/// One upload of a pack: the progress of its check, why it was rejected, or what it gives the class.
struct PackPage {
    private let pack: UploadedPack
    private let request: ClassRequest
    private let schedule: Schedule
    /// The other accepted versions, newest first.
    private let others: [UploadedPack]
    private let regrades: RegradeNotice
    /// The assigned labs that an unconfirmed pack would close.
    private let closedLabs: [String]

    init(_ pack: UploadedPack, _ request: ClassRequest) throws {
        (self.pack, self.request) = (pack, request)
        schedule = try request.classes.schedule(of: request.labClass)
        let labs: [String] = pack.state == .current ? pack.report?.labs ?? [] : []
        regrades = try RegradeNotice(
            labs.flatMap { try StoredWork(of: pack.classID, in: request.classes, lab: $0).attempts }, in: schedule,
            grader: request.grader, for: request.membership)
        closedLabs = try request.classes.assignedLabs(droppedBy: pack)
        others = try request.classes.packs(in: pack.classID).reversed().filter {
            guard $0.id != pack.id, $0.state == .current || $0.state == .retired else { return false }
            return $0.isVersion(ofPackNamed: pack.name, with: pack.report ?? PackReport())
        }
    }

    private var address: ClassAddress { request.address }
    private var report: PackReport { pack.report ?? PackReport() }

    func html(notice: Notice?) -> String {
        let content: Markup =
            switch pack.state {
            case .receiving, .pending: pending
            case .unconfirmed: unconfirmed
            case .rejected: rejected
            case .current, .retired: accepted
            }
        return request.frame(.labs).page(
            pack.name, script: pack.state == .pending ? ReplayMeter.script : nil, notice: notice,
            """
            <div class="page-head"><a class="crumb" href="\(url: address.path("labs"))">Assignments</a>
              <h1 class="pack-name">\(pack.name)</h1>\(pack.tag)</div>
            \(content)
            """)
    }

    // MARK: Before it is accepted

    private var pending: Markup {
        """
        <section class="card box">
          <h2 id="replaying">Checking \(pack.fileName)</h2>
          <div id="replays" data-source="\(url: address.pack(pack.id, "progress"))">\(Self.meter(of: pack))</div>
          <div class="pack-foot"><p class="dim">You can leave this page. Nothing changes for the class until all labs
            have passed.</p>\(PackForm.button(.remove, "Cancel", for: pack))</div>
          <noscript><meta http-equiv="refresh" content="3"></noscript>
        </section>
        """
    }

    /// Lint counts as one step.
    static func meter(of pack: UploadedPack) -> Markup {
        let progress = pack.progress ?? PackProgress()
        var status: Markup = pack.progress == nil ? "Queued" : "Linting"
        if let file = progress.file {
            status = "Testing lab \(progress.done + 1) of \(progress.total): <code translate=\"no\">\(file)</code>"
        }
        let done: Int = progress.file == nil ? 0 : progress.done + 1
        return """
            <progress class="meter" aria-labelledby="replaying" value="\(done)" max="\(progress.total + 1)"></progress>
            <p>\(status)</p>
            """
    }

    private var unconfirmed: Markup {
        let titles: [String] = closedLabs.map { "\u{201C}\(request.catalogue.title(ofLab: $0))\u{201D}" }
        let labs: String = inflected("lab", for: titles.count)
        let warning: Markup = """
            <p class="notice">\(pack.fileName) does not have the assigned \(labs) \(listed(titles)). Learners would
              lose access, even if they are working there. Their work and grades are kept.</p>
            """
        return .box(
            "Replace the pack \u{201C}\(pack.name)\u{201D}?",
            """
            \(if: !titles.isEmpty, warning)
            <p>Nothing has changed for the class yet. To keep the labs of both versions, put them into one pack, or
              give the new one another name with <code>shardlab pack --name</code>.</p>
            <div class="buttons">\(PackForm.button(.confirm, "Replace", style: "main danger", for: pack))
              \(PackForm.button(.remove, "Discard this upload", for: pack))</div>
            """)
    }

    private var rejected: Markup {
        let kept: String =
            others.first { $0.state == .current }
            .map { "The class still has the version uploaded on \(request.dates.text($0.uploaded))." }
            ?? "Nothing has changed for the class."
        let errors = FindingList.summary(of: report.findings.filter(\.isError))
        let isCut: Bool = report.omitted > 0 && report.findings.allSatisfy(\.isError)
        let hint: Markup = "To find errors sooner, run <code>shardlab lint</code> and <code>shardlab test</code> first."
        let form = PackForm.upload("Pack or zip file", to: address, style: "main", hint: hint)
        return """
            <p class="notice bad" role="alert"><b>\(pack.fileName) has \(isCut ? "at least " : "")\(errors).</b> \(kept)</p>
            <div class="columns">
              <div class="stack">\(FindingList(report: report).markup)</div>
              \(Markup.box("Upload a corrected pack", "\(form)<div class=\"pack-foot\">\(discard)</div>"))
            </div>
            """
    }

    private var discard: Markup { PackForm.button(.remove, "Discard this report", style: "small", for: pack) }

    // MARK: Once it is accepted

    private var accepted: Markup {
        let contents = PackContents(report, request, schedule: schedule)
        return """
            <div class="columns">
              <div class="stack">\(regrades.markup)\(summary)\(contents.markup)\(FindingList(report: report).markup)</div>
              <div class="stack">\(version)\(earlierVersions)</div>
            </div>
            """
    }

    private var summary: Markup {
        let isChosen: Bool = report.allLabs(in: request.catalogue).allSatisfy(schedule.contains)
        let deadlines: Markup =
            "<a class=\"button\(if: isChosen, " main")\" href=\"\(url: address.path("labs"))\">Set due dates</a>"
        let choose = PackForm.button(.choose, "Assign all as Homework", style: "main", for: pack)
        let warnings: String = report.findings.isEmpty ? "" : ", with \(FindingList.summary(of: report.findings))"
        var facts: [String] = [
            "It passed lint\(report.tests > 0 ? " and \(counted(report.tests, "test"))" : "")\(warnings).",
            isChosen
                ? "Learners can start now."
                : "Learners cannot see its new labs until you assign them. For an exam, press New exam under Assignments.",
        ]
        if !others.isEmpty { facts.append("Work on earlier versions is kept.") }
        let dropped: [String] = (others.first?.report?.labs ?? []).filter { !report.labs.contains($0) }
        return .box(
            "\(pack.contents) for this class",
            """
            <p>\(facts.joined(separator: " "))</p>
            \(if: !dropped.isEmpty, "<p class=\"notice\">No longer in the pack, and closed to learners: \(listed(dropped)).</p>")
            <div class="buttons">\(if: !isChosen, choose)\(deadlines)</div>
            """)
    }

    private var version: Markup {
        .box(
            "This version",
            """
            <p class="dim"><span class="pack-name">\(pack.fileName)</span><br>Uploaded \(request.dates.text(pack.uploaded))</p>
            <div class="buttons"><a class="button" href="\(url: address.pack(pack.id, "file"))" download>Download</a>
              \(PackForm.button(.remove, "Remove", style: "danger", for: pack))</div>
            <hr>\(PackForm.upload("Newer version", to: address))
            """)
    }

    private var earlierVersions: Markup? {
        let rows: [Markup] = others.map { earlier in
            let date = request.dates.text(earlier.uploaded)
            return """
                <li>\(date) <a href="\(url: address.pack(earlier.id, "file"))" download>Download<span
                  class="visually-hidden"> the version of \(date)</span></a></li>
                """
        }
        let list: Markup = "<p class=\"dim\">Kept for grading.</p><ul class=\"rows\" role=\"list\">\(rows)</ul>"
        return rows.isEmpty ? nil : .box("Earlier versions", list)
    }
}
