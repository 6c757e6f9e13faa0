import Classroom
import HTTPTypes
import LabHosting
import LabLibrary
import Storage
import Testing

@testable import Grading
@testable import LabServer

/// Compares the places that show a grade with the model.
extension RandomTerm {
    /// An ended class sends nothing. No grade counts as 0, as for an excused learner.
    func percentagesToSend(in term: Int) -> [PersonID: Double] {
        var percentages: [PersonID: Double] = [:]
        for (number, member) in people where model.terms[term].ended == nil {
            let grade = model.grade(of: number, in: term, now: WallTime.now(), isPublic: true) ?? 0
            percentages[member.person.id] = 100 * max(grade, 0) / model.maximum(in: term)
        }
        return percentages
    }

    func grades() throws -> [String] {
        try site.classStore.classes().flatMap { labClass in
            try site.labs.grader(of: labClass).grades(of: labClass).rows.compactMap { row in
                row.grades[Self.lab].flatMap {
                    $0.text == LabGrade.noGrade ? nil : "\(labClass.id) \(row.member.person.id) \($0.text)"
                }
            }
        }
    }

    /// Returns the grades.
    func compare(after event: String) async throws -> [Double] {
        var all: [Double] = []
        for term in classes.indices {
            let labClass = try #require(try site.classStore.labClass(id: classes[term].id))
            let path = "/classes/\(labClass.id)"
            let gradebook = try await site.get("\(path)/gradebook", headers: staff)
            let dashboard = try await site.get("\(path)?lab=\(Self.lab)", headers: staff)
            let plain = try await site.get("\(path)/grades.csv", headers: staff).body.split(separator: "\n")
            let stored = try StoredClass(labClass, in: site.classStore, at: .folder(""), library: site.labs.library)
            let verified = try stored.reportedGrades(Deadlines(), lab: nil).map(\.grade.line)
            let grades = try site.labs.grader(of: labClass).grades(of: labClass)
            for (row, entry) in grades.rows.enumerated() {
                let (number, member) = try #require(people.first { $0.value.person.id == entry.member.person.id })
                let (id, grade) = (member.person.id, model.grade(of: number, in: term, now: WallTime.now()))
                let wanted: String? = Self.text(of: grade)
                let released = Self.text(of: model.grade(of: number, in: term, now: WallTime.now(), isPublic: true))
                let comment: Comment = "person \(number) in class \(term), after \(event)"
                let lab = "people/\(id)/grades/\(Self.lab)"
                try #require(gradebook.text(after: "\(lab)\">") == wanted, comment)
                let cell = plain[row + 2].split(separator: ",", omittingEmptySubsequences: false)[1]
                try #require(cell == (wanted == "excused" ? "EX" : wanted ?? ""), comment)
                let full = wanted.map { $0 == "excused" ? $0 : "\($0) of \(Points.text(model.maximum(in: term)))" }
                try #require(dashboard.text(after: "learner-\(id)\"", "<td class=\"number\">") == full ?? "–", comment)
                let line = "Grade of \(member.person.name) in \(Self.lab): \(full ?? "")"
                try #require(full == nil || verified.contains { $0.hasPrefix(line) }, comment)
                if let grade, grade > 0 {
                    let score = grades.scores(now: WallTime.now())[id]?[Self.lab]
                    try #require(score?.points == grade && score?.maxPoints == model.maximum(in: term), comment)
                }
                // The lab's own page does not reveal that it is part of an exam that the learner has not started.
                let ownPage =
                    model.terms[term].rules.isExam
                    ? "/exams/\(labClass.id)/1" : "/labs/\(Self.lab)/assignment?class=\(labClass.id)"
                let pages = [("\(path)/\(lab)", staff, wanted), (ownPage, member.headers, released)]
                for (page, headers, expected) in pages {
                    var answer = try await site.get(page, headers: headers)
                    if let exam = answer.headers[.location] { answer = try await site.get(exam, headers: headers) }
                    // An exam shows no grade while its clock runs.
                    if answer.body.contains("Work on the parts") { continue }
                    let shown = answer.text(after: "id=\"grade\"><b>")?.lowercased()
                    try #require(answer.status == 200, comment)
                    try #require(shown ?? "no grade" == expected ?? "no grade", comment)
                }
                let marks: [GradeModel.MarkedText: Double] = model.terms[term].marks[number] ?? [:]
                let ungraded: Int = model.queue(of: number, in: term, now: WallTime.now()).count { marks[$0] == nil }
                try #require(entry.grades[Self.lab]?.ungradedAnswers ?? 0 == ungraded, comment)
                if released != wanted { covered.insert(.withheldPoints) }
                noteCases(in: entry.grades[Self.lab], among: grades.attempts)
                all += grade.map { [$0] } ?? []
            }
            try #require(grades.rows.count == model.terms[term].members.count)
        }
        return all
    }

    private static func text(of grade: Double?) -> String? { grade.map { $0 < 0 ? "excused" : Points.text($0) } }

    private func noteCases(in grade: LabGrade?, among attempts: [MemberAttempt]) {
        guard let work = grade?.work, grade?.override == nil, work.writtenPoints > 0 else { return }
        if case .upload = work.source { covered.insert(.upload) }
        if work.written.contains(where: { $0.points > 0 && $0.answer?.isDraft == true }) { covered.insert(.draft) }
        if work.written[1].points > 0 { covered.insert(.secondQuestion) }
        if attempts.contains(where: { work.source == .attempt($0.attempt.id) && $0.cutoff != nil }) {
            covered.insert(.answerBeforeRetake)
        }
    }
}
