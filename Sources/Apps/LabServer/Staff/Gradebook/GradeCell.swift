import Grading
import LabViews
import Storage

/// One learner's points in one lab, with what an instructor should know about them.
struct GradeCell {
    let grade: LabGrade?
    let person: PersonID
    let lab: ClassGrades.Column
    let hasExtension: Bool
    let address: ClassAddress

    var markup: Markup {
        "<td><div class=\"notes\">\(points)\(notes)</div></td>"
    }

    private var points: Markup {
        guard let work = grade?.work else {
            return
                "<span class=\"grade\"><span aria-hidden=\"true\">–</span><span class=\"visually-hidden\">No grade</span></span>"
        }
        let target: String =
            switch work.source {
            case .attempt(let id): address.work(of: person, lab: lab.id, attempt: id)
            case .upload(let id): address.upload(id)
            }
        let style = work.points >= work.maxPoints ? "good" : "on"
        let mark: Markup = "<b class=\"verified\" role=\"img\" aria-label=\"verified\">✓</b>"
        return """
            <a class="grade \(style)" href="\(target)">\(work.points)\(if: work.maxPoints != lab.maxPoints, " of \(work.maxPoints)")</a>\
            \(if: work.state == .verified, mark)
            """
    }

    private var notes: [Markup] {
        var notes: [Markup] = hasExtension ? ["<span>extension</span>"] : []
        guard let grade else { return notes }
        if case .differs = grade.work?.state {
            notes.insert("<a class=\"error\" href=\"\(address.path("verify"))\">replay differs</a>", at: 0)
        }
        if grade.latePoints > 0 { notes.append("<span class=\"late\">+\(grade.latePoints) late</span>") }
        if case let help = grade.help.text, !help.isEmpty { notes.append("<span>\(help)</span>") }
        if let work = grade.work, case .upload = work.source {
            notes.append("<span>\(work.isFromHome ? "from home" : "uploaded")</span>")
        }
        if grade.work?.state == .changed { notes.append("<span>changed since verified</span>") }
        return notes + grade.omissions.suffix(2).map(link)
    }

    private func link(to omission: LabGrade.Omission) -> Markup {
        switch omission {
        case .modifiedCopy(let id):
            "<a href=\"\(address.work(of: person, lab: lab.id, attempt: id))\">modified lab not counted</a>"
        case .fromHome(let id): "<a href=\"\(address.upload(id))\">work from home not counted</a>"
        }
    }
}
