import Classroom
import Hummingbird
import LabHosting
import LabServer
import Storage
import Wording

/// A change of a class's rules. If it alters grades or exposes an exam, a page asks before it is saved.
struct RuleChange {
    private let request: ClassRequest
    let old: Schedule
    var schedule: Schedule
    /// The people whose grades it can affect; nil for all.
    var people: [PersonID]?
    var question: Decision.Question?
    var warnings: [String] = []
    /// See `Decision.back`.
    var back: String?

    init(_ request: ClassRequest) throws {
        self.request = request
        old = try request.classes.schedule(of: request.labClass)
        schedule = old
    }

    /// Returns the preview instead, if it has to be confirmed first.
    ///
    /// - Parameters:
    ///   - reason: For the history of the grades that change.
    ///   - path: Where the form was sent.
    ///   - more: Further writes that belong to the change.
    func save(reason: String, from path: String, on tab: ClassFrame.Tab, and more: () throws -> Void = {}) throws
        -> Response?
    {
        var schedule = schedule
        schedule.keepPlatformExtensions(of: old)
        let exams = ExamChanges(request: request, old: old, new: schedule)
        let decision = Decision(
            request: request, reason: reason, path: path, tab: tab, back: back, people: people, question: question,
            warnings: try warnings + practiceWarnings(in: schedule) + exams.check())
        return try decision.make {
            if schedule != old { try request.classes.save(schedule, replacing: old) }
            try request.classes.add(
                exams.events(reason: reason), by: request.visitor.id, in: request.labClass.id, clock: request.now)
            try more()
        } precondition: {
            let stored: Schedule = try request.classes.schedule(of: request.labClass)
            for lab in old.labs.union(schedule.labs) where old.assignments[lab] != schedule.assignments[lab] {
                guard stored.assignments[lab] == old.assignments[lab] else { throw StaleForm() }
            }
            for (person, times) in schedule.examTimes where times != old.examTimes[person] {
                guard stored.examTimes[person] == old.examTimes[person] else { throw StaleForm() }
            }
            for exam in old.exams.keys {
                for person in exams.adjusted(in: exam)
                where stored[adjustmentsOf: person, in: exam] != old[adjustmentsOf: person, in: exam] {
                    throw StaleForm()
                }
            }
        }
    }

    /// Names the learners who get more time for a lab, but have seen its solutions.
    private func practiceWarnings(in new: Schedule) throws -> [String] {
        var limited: [String: Set<PersonID>] = [:]
        for (person, starts) in new.practiceStarts {
            for lab in starts.keys where new.practiceStart(of: lab, for: person) != nil {
                let before: Int64 = old.cutoffs(of: lab, for: person).closes ?? .max
                let after: Int64 = new.cutoffs(of: lab, for: person).closes ?? .max
                if after > max(before, request.now) { limited[lab, default: []].insert(person) }
            }
        }
        guard !limited.isEmpty else { return [] }
        let members: [Person] = try request.classes.members(of: request.labClass.id).labelledPeople
        return limited.sorted { $0.key < $1.key }.map { lab, people in
            let names: String = listed(members.filter { people.contains($0.id) }.map(\.name))
            return "\(names) opened the demo or practice of \u{201C}\(request.catalogue.title(ofLab: lab))\u{201D}, "
                + "so further points do not count for them. To lift that limit, click their grade in the gradebook."
        }
    }
}
