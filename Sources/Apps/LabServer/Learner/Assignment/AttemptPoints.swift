package import Classroom
import LabEngine
import LabFormat
import LabHosting
import LabViews
import Storage
import Wording

/// The points of one attempt. In a class, their maximum includes the written answers, whose points are only in the grade.
package struct AttemptPoints {
    private let earned: Int
    let possible: Int
    private let written: Int

    /// - Parameter checked: The maximum without written answers.
    package init(_ earned: Int, of checked: Int, written: Int) {
        (self.earned, possible, self.written) = (earned, checked + written, written)
    }

    /// - Parameter isAssigned: Whether a class grades the lab.
    init(_ session: Session, isAssigned: Bool) {
        let header: JournalHeader = session.journal.header
        let written: Int =
            isAssigned && header.isGraded ? session.plan.lab.writtenPoints(in: header.mode).values.reduce(0, +) : 0
        self.init(session.points, of: session.plan.points, written: written)
    }

    /// Such as "of 40 (10 graded separately)".
    package var maximum: String { "of \(possible)\(note)" }

    /// Such as "30 of 40 points (10 graded separately)". A narrow header hides the note.
    var markup: Markup {
        "\(earned) of \(counted(possible, "point"))\(if: written > 0, "<span class=\"aside\">\(note)</span>")"
    }

    private var note: String { written > 0 ? " (\(written) graded separately)" : "" }
}

extension Visitor {
    /// Whether a class grades their work on the lab that they have opened.
    var isGraded: Bool { enrolment?.assignment.isGraded == true }

    /// The exam in which they have opened the lab, until their time is up.
    var runningExam: ExamSitting? { enrolment?.sitting.flatMap { $0.isRunning(now: WallTime.now()) ? $0 : nil } }
}

extension LabPage {
    /// In an exam, the page shows all points on the exam's scale.
    func scaled(_ points: Int) -> Double {
        let possible = AttemptPoints(live.session, isAssigned: visitor.isGraded).possible
        guard visitor.enrolment?.sitting != nil, live.session.journal.header.isGraded, possible > 0,
            let worth = visitor.enrolment?.assignment.maxPoints
        else { return Double(points) }
        return Points.rounded(Double(points) * worth / Double(possible))
    }

    /// Such as "5 of 25 points".
    func pointsText(_ earned: Int, of possible: Int) -> String {
        "\(Points.text(scaled(earned))) of \(Points.counted(scaled(possible)))"
    }
}

extension UploadResult.Attempt {
    package var pointsText: String {
        let writtenPoints: Int = written?.questions.map(\.of).reduce(0, +) ?? 0
        return "\(points) \(AttemptPoints(points, of: maxPoints, written: writtenPoints).maximum)"
    }
}
