import Classroom
import Grading
import LabServer
import LabViews
import Storage

/// One learner's points in one lab, with what an instructor should know about them.
struct GradeCell {
    let grade: LabGrade?
    let person: PersonID
    let lab: ClassGrades.Column
    let hasExtension: Bool
    let isMissed: Bool
    /// See `ClassGrades.isLimitedByPractice`.
    let isLimited: Bool
    let address: ClassAddress

    var markup: Markup {
        "<td><div class=\"notes\">\(points)\(notes)</div></td>"
    }

    private var path: String { address.grade(of: person, lab: lab.id) }

    private var points: Markup {
        guard let grade, let points = grade.points else {
            return grade?.isExcused == true
                ? "<a class=\"grade\" href=\"\(url: path)\">excused</a>"
                : "<a class=\"grade\" href=\"\(url: path)\" aria-label=\"No grade\">–</a>"
        }
        let mark: Markup = "<b class=\"verified\" role=\"img\" aria-label=\"verified\">✓</b>"
        return """
            <a class="grade \(points >= grade.maximum ? "good" : "on")" href="\(url: path)">\(Points.text(points))</a>\
            \(if: Set(grade.states) == [.verified] && grade.override == nil, mark)
            """
    }

    private var notes: [Markup] {
        var notes: [Markup] = hasExtension ? ["<span>extension</span>"] : []
        if isMissed { notes.append("<span>missed</span>") }
        if isLimited { notes.append("<a href=\"\(url: path)#limit\">limited by practice</a>") }
        guard let grade else { return notes }
        if grade.states.contains(where: { if case .differs = $0 { true } else { false } }) {
            notes.insert("<a class=\"error\" href=\"\(url: address.path("verify"))\">replay differs</a>", at: 0)
        }
        if grade.override?.share != nil { notes.append("<span>override</span>") }
        if let work = grade.work, grade.latePoints > 0 {
            // A number would be misread as points of the grade.
            let isPlain: Bool = work.latePoints == 0 && Double(work.possible) == grade.maximum
            notes.append("<span class=\"late\">\(isPlain ? "+\(grade.latePoints) late" : "late work")</span>")
        }
        if grade.ungradedAnswers > 0 { notes.append("<span>\(grade.ungradedAnswers) to grade</span>") }
        if grade.work?.awaitsCheck == true { notes.append("<span>done, not checked</span>") }
        if case let help = grade.help.text, !help.isEmpty { notes.append("<span>\(help)</span>") }
        if let work = grade.work, case .upload = work.source {
            notes.append("<span>\(work.isFromHome ? "from home" : "uploaded")</span>")
        }
        if grade.states.contains(.changed) { notes.append("<span>changed since verified</span>") }
        // Practice before an exam is no reason to look.
        let omissions = grade.omissions.filter { if case .attempt(_, .beforeExam) = $0 { false } else { true } }
        return notes + omissions.suffix(1).map(link)
    }

    private func link(to omission: LabGrade.Omission) -> Markup {
        switch omission {
        case .attempt(let id, .modifiedCopy) where grade?.parts.isEmpty ?? true:
            "<a href=\"\(url: address.work(of: person, lab: lab.id, attempt: id))\">modified lab not counted</a>"
        case .attempt: "<a href=\"\(url: path)#other-work\">other work not counted</a>"
        case .upload(let id): "<a href=\"\(url: address.upload(id))\">upload not counted</a>"
        }
    }
}

extension LabGrade {
    fileprivate var states: [VerificationState] { labGrades.compactMap(\.work?.state) }
}
