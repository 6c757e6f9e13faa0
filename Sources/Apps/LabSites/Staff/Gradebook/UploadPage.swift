import Classroom
import Grading
import LabEngine
import LabHosting
import LabServer
import LabViews
import Storage
import Wording

/// One upload: what its replay found, whose it is, and whether it counts.
struct UploadPage {
    let membership: Membership
    let upload: Upload
    let learners: [Person]
    let schedule: Schedule
    let catalogue: Catalogue

    private var labClass: LabClass { membership.labClass }
    private var address: ClassAddress { ClassAddress(labClass) }
    private var dates: ClassDate { ClassDate(timeZone: labClass.timeZone) }

    func html(notice: Notice?) -> String {
        let forms: Markup = "<div class=\"stack\">\(owner)\(upload.result?.attempts.first.map(decision))</div>"
        let buttons: Markup = """
            <form class="buttons" method="post" action="\(url: address.upload(upload.id))">
              <a class="button" href="\(url: address.upload(upload.id))/file">Download</a>
              <button class="danger" name="do" value="delete">Delete</button></form>
            """
        return ClassFrame(membership: membership, tab: .gradebook).page(
            "Upload", notice: notice,
            """
            \(address.backLink(to: "uploads", "Uploads"))
            <div class="page-head"><h1>Upload</h1>
              <p>\(UploadState(upload, in: schedule).tag)</p>\(if: membership.canGrade, buttons)</div>
            <div class="columns">
              <dl class="card box upload-facts">\(facts.map { "<dt>\($0)</dt><dd>\($1)</dd>" })</dl>
              \(if: membership.canGrade, forms)
            </div>
            """)
    }

    private var facts: [(String, String)] {
        let result = upload.result
        var facts: [(String, String?)] = [
            ("File", upload.fileName), ("Uploaded", dates.text(upload.uploaded)),
            ("Problem", upload.doubt(in: schedule) ?? result?.problem),
            ("Name in the file", result?.learner), ("Learner", learners.first { $0.id == upload.person }?.name),
            ("Lab", result?.lab.map(catalogue.title)),
        ]
        if let result, let best = result.attempts.first {
            let reached: String? = best.history.last?.clock.map {
                dates.text($0) + ", by the clock in the file"
                    + (result.hasUnreliableClock ? ", which is unreliable" : "")
            }
            let help = HelpSummary.text(ofOtherAttempts: result.help)
            facts += [
                ("Points", best.pointsText), ("Reached", reached),
                ("Before the due date", pointsByDeadline(result)), ("Help taken", help.isEmpty ? "None" : help),
                ("Started", best.isFromHome ? "At home, not in this class" : "In this class"),
            ]
        }
        return facts.compactMap { term, value in value.map { (term, $0) } }
    }

    private func pointsByDeadline(_ result: UploadResult) -> String? {
        guard let lab = result.lab, let deadline = schedule.deadline(of: lab, for: upload.person ?? 0) else {
            return nil
        }
        let points: [Int] = result.attempts.map {
            AttemptScore(history: $0.history, passedSteps: $0.passedSteps, deadline: deadline).points
        }
        return "\(counted(points.max() ?? 0, "point")) by \(dates.text(deadline))"
    }

    private var hiddenFields: Markup { "\(Decision.previewField)\(UploadChange.storedValues(upload).markup())" }

    private var owner: Markup {
        let options: [Markup] = learners.map {
            .option($0.name, value: String($0.id), isSelected: $0.id == upload.person)
        }
        let choose: Markup = """
            <form class="one-line" method="post" action="\(url: address.upload(upload.id))">
              \(hiddenFields)<select name="person" aria-labelledby="owner" required>
                \(if: upload.person == nil, "<option value=\"\">Choose a learner</option>")\(options)</select>
              <button name="do" value="assign">Assign</button>
            </form>
            """
        let add: Markup = """
            <form class="one-line" method="post" action="\(url: address.upload(upload.id))">
              \(hiddenFields)<label class="field"><span>\(learners.isEmpty ? "Add a learner" : "Or add a learner")</span>
                <input name="name" value="\(upload.person == nil ? upload.result?.learner ?? "" : "")"
                  maxlength="\(LearnerName.maxLength)" autocomplete="off" required></label>
              <button name="do" value="add">Add</button>
            </form>
            """
        return """
            <section class="card box"><h2 id="owner">Whose work is it?</h2>\(if: !learners.isEmpty, choose)\(add)</section>
            """
    }

    private func decision(_ best: UploadResult.Attempt) -> Markup {
        let bySetting = labClass.countsHomeWork ? "yes" : "no"
        let choices: [(value: String, decision: Bool?, label: String)] =
            upload.needsDecision(best, in: schedule)
            ? [("default", nil, "Not decided, so it does not count"), ("yes", true, "Yes"), ("no", false, "No")]
            : best.isFromHome
                ? [
                    ("default", nil, "Use the class setting (\(bySetting))"), ("yes", true, "Yes"),
                    ("no", false, "No"),
                ]
                : [("default", upload.decision == true ? true : nil, "Yes"), ("no", false, "No")]
        let inputs: [Markup] = choices.map { choice in
            """
            <label><input type="radio" name="counts" value="\(choice.value)"\(if: choice.decision == upload.decision, " checked")>
              \(choice.label)</label>
            """
        }
        return """
            <form class="card box" method="post" action="\(url: address.upload(upload.id))">
              <h2 id="counts">Does it count?</h2>\(hiddenFields)
              <div class="radios" role="radiogroup" aria-labelledby="counts">\(inputs)</div>
              <button name="do" value="decide">Save</button>
            </form>
            """
    }
}
