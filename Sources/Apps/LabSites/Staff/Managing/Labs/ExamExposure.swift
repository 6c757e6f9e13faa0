import Classroom
import LabEngine
import LabFormat
import LabHosting
import Storage

/// Finds the ways in which a change of rules would let learners see an exam or its solutions too early.
struct ExamExposure {
    let request: ClassRequest
    let old: Schedule
    let new: Schedule

    func warnings() throws -> [String] {
        let exams: [String] = [old, new].flatMap { $0.assignments.filter(\.value.isExam).keys }
        // Several new exams get the same advice.
        var seen: Set<String> = []
        return try Set(exams).sorted().flatMap(warnings(about:)).filter { seen.insert($0).inserted }
    }

    /// Nil if only this class can open the lab.
    static func outsideAccess(to lab: String, _ request: ClassRequest) throws -> String? {
        if request.catalogue.bundledLabs.contains(lab) {
            return "Anybody in another class on this server can open this lab and its solutions."
        }
        return try request.classes.isOpenElsewhere(lab: lab, than: request.labClass.id)
            ? "Another class on this server has this lab too, and its members can open it." : nil
    }

    private func warnings(about lab: String) throws -> [String] {
        let title = "\u{201C}\(request.catalogue.title(ofLab: lab))\u{201D}"
        let before: Assignment? = old.assignments[lab].flatMap { $0.isExam ? $0 : nil }
        guard let after = new.assignments[lab], after.isExam else {
            if !new.contains(lab), !request.catalogue.bundledLabs.contains(lab) {
                return ["\(title) will no longer be an exam, and its rules will be deleted."]
            }
            let access: String = offersSolutions(lab, in: new) ? "the lab and its solutions" : "the lab"
            return ["\(title) will no longer be an exam. Learners will be able to open \(access)."]
        }
        var warnings: [String] = []
        if before == nil, let access = try Self.outsideAccess(to: lab, request) {
            warnings.append(
                after.startCode == nil
                    ? "\(access) For an exam, upload a lab of your own, or supervise the room and require a start code."
                    : "People outside this class can look up the solutions, so supervise the room.")
        }
        if before?.startCode != nil, after.startCode == nil, isOpen(lab, in: new) {
            warnings.append("Learners will be able to start \(title) from anywhere, without a code.")
        }
        if request.now < before?.opens ?? .min, request.now >= after.opens ?? .min {
            warnings.append("The exam \(title) will open at once.")
        }
        let wasExposed: Bool = before != nil && offersSolutions(lab, in: old)
        if isOpen(lab, in: new), wasExposed ? !isOpen(lab, in: old) : offersSolutions(lab, in: new) {
            warnings.append(
                wasExposed
                    ? "The solutions of \(title) have been released, and the exam will be open again."
                    : "The exam \(title) has not closed for everybody. Those who have yet to take it will see its solutions."
            )
        }
        if before?.withholdsWrittenPoints == true, !after.withholdsWrittenPoints, isOpen(lab, in: new),
            request.catalogue.labs[lab]?.hasWrittenPoints == true
        {
            warnings.append(
                "The exam \(title) has not closed for everybody. Those who have taken it can pass your comments on.")
        }
        return warnings
    }

    private func offersSolutions(_ lab: String, in schedule: Schedule) -> Bool {
        request.now > schedule.solutionsWithheldUntil(for: lab) ?? .min
    }

    private func isOpen(_ lab: String, in schedule: Schedule) -> Bool {
        request.now <= schedule.lastClose(of: lab) ?? .max
    }
}
