import Classroom
import LabHosting
import LabServer
import LabViews
import Storage

/// The dates that some labs would get, and what their rules would keep from learners.
struct PlanTable {
    let labs: [String]
    let schedule: Schedule
    let request: ClassRequest

    var markup: Markup {
        let headings = ["Lab", "Rules", "Opens", "Due", "Late work", "Locked for learners"]
        let head: [Markup] = headings.map { "<th scope=\"col\">\($0)</th>" }
        return """
            <p class="dim">Times are in \(request.labClass.timeZone).</p>
            <div class="differences plan">\(Markup.sheet("The new rules", head: "\(head)", rows: labs.compactMap(row)))</div>
            """
    }

    private func row(_ lab: String) -> Markup? {
        guard let rules = schedule.rules(of: lab) else { return nil }
        let dates = request.dates
        let terms = rules.isExam ? ["Exam"] : [rules.preset.title, rules.maxPoints.map(Points.counted)]
        let late = rules.closes.flatMap {
            rules.latePercent > 0 ? "\(rules.latePercent)% until \(dates.text($0))" : nil
        }
        return """
            <tr><th scope="row">\(request.catalogue.title(of: lab, in: schedule))</th>
              <td>\(terms.compactMap(\.self).joined(separator: ", "))</td>
              <td class="time">\(rules.opens.map(dates.text) ?? "at once")</td>
              <td class="time">\(rules.due.map(dates.text) ?? "no due date")</td>
              <td>\(late ?? "no credit")</td><td>\(locks(of: lab, rules))</td></tr>
            """
    }

    private func locks(of lab: String, _ rules: Assignment) -> String {
        if rules.isExam { return "Its labs, outside the exam." }
        var locks: [String] = []
        if request.now < rules.opens ?? .min { locks.append("The lab, until it opens.") }
        if let until = schedule.solutionsWithheldUntil(for: lab), request.now <= until {
            locks.append("Solutions, demo and practice, until \(until == .max ? "you release them" : "it closes").")
        }
        return locks.isEmpty ? "Nothing" : locks.joined(separator: " ")
    }
}
