package import Classroom
import LabEngine
package import LabFormat
import Storage

/// A class's results in the tasks of one lab, from the stored statuses: first tries in homework, and final answers in
/// an exam. Each learner counts once.
package struct LabResults: Sendable {
    package struct Row: Sendable {
        /// The step's position in the lab as it is now, from 1.
        package let step: Int
        package let task: LabTask
        package fileprivate(set) var tally: TaskTally = TaskTally()
        /// The active time that each learner needed to solve it.
        fileprivate var seconds: [Int64] = []
        fileprivate var failures: [Entry] = []

        package var medianSeconds: Int64? { seconds.isEmpty ? nil : seconds.sorted()[seconds.count / 2] }
    }

    package struct CountedMistake: Sendable {
        /// Markdown in the lab's own words.
        package let text: String
        package fileprivate(set) var learners: Int = 0
        /// An attempt with the mistake, and the mistake's index in its status.
        package let example: (work: MemberAttempt, index: Int)
    }

    /// Where a row's task is in an attempt.
    fileprivate struct Place {
        let row: Int
        /// The step's number in the attempt's mode.
        let step: Int
        let id: String
        let title: String
    }

    /// A learner's result in one task.
    fileprivate struct Entry {
        let outcome: TaskTally.Outcome
        /// An index into `attempts`.
        let attempt: Int
        let place: Place
    }

    /// Attempts that agree in these have their tasks in the same places.
    private struct Layout: Hashable {
        let logic: String
        let mode: String
        let labCase: String?
    }

    package let lab: Lab
    package let isExam: Bool
    /// Those that count, oldest first.
    package let attempts: [MemberAttempt]
    package private(set) var rows: [Row] = []
    package private(set) var started: Int = 0
    /// The editions that were played, by the hash of their logic.
    private var editions: [String: Lab] = [:]

    /// - Parameter examinees: Those who have started its exam. Without an attempt, they have not reached it.
    init(_ lab: Lab, isExam: Bool, attempts: [MemberAttempt], examinees: Set<PersonID>, rules: CourseRules)
        throws(StoreError)
    {
        self.lab = lab
        self.isExam = isExam
        self.attempts = attempts
        for (position, step) in zip(1..., lab.steps) {
            let versions = (lab.cases.isEmpty ? [nil] : lab.cases.map(\.id)).flatMap(step.tasks(inCase:))
            let tasks = Dictionary(versions.map { ($0.line, $0) }) { first, _ in first }
            rows += tasks.sorted { $0.key < $1.key }.map { Row(step: position, task: $0.value) }
        }
        let byPerson = Dictionary(grouping: attempts.indices) { attempts[$0].person }
        let logic = attempts.isEmpty ? "" : LabDigest.logic(lab)
        var layouts: [Layout: [Place]] = [:]
        for person in byPerson.keys.sorted() {
            let indices = byPerson[person, default: []]
            var counting = [Entry?](repeating: nil, count: rows.count)
            for index in isExam ? indices.reversed() : indices {
                let header = attempts[index].attempt.header
                let layout = Layout(logic: header.logic, mode: header.mode, labCase: header.labCase)
                if layouts[layout] == nil {
                    editions[header.logic] = try rules.playedLab(header)
                    let isCurrent = try rules.isInEdition(logic, header)
                    layouts[layout] = places(in: isCurrent ? lab : editions[header.logic] ?? lab, for: layout)
                }
                let status = attempts[index].status
                for place in layouts[layout] ?? [] {
                    let outcome = outcome(at: place, in: status)
                    guard counting[place.row].map({ outcome.replaces($0.outcome) }) ?? true else { continue }
                    counting[place.row] = Entry(outcome: outcome, attempt: index, place: place)
                }
            }
            for case let entry? in counting { add(entry) }
        }
        let absent = examinees.subtracting(byPerson.keys).count
        for index in rows.indices where rows[index].task.quiz?.cases.isEmpty ?? true {
            rows[index].tally[.notReached] += absent
        }
        started = byPerson.count + absent
    }

    /// A task that the edition, the mode or the case lacks has no place. Questions are matched by their text.
    private func places(in played: Lab, for layout: Layout) -> [Place] {
        let mapping = StepMapping(from: played, to: lab)
        return zip(1..., played.steps(playedIn: layout.mode)).flatMap { number, step -> [Place] in
            guard let old = played.steps.firstIndex(where: { $0.line == step.line }),
                let position = mapping.position(of: old + 1)
            else { return [] }
            let before = step.tasks(inCase: layout.labCase)
            let now = lab.steps[position - 1].tasks(inCase: layout.labCase)
            let hasSameTasks = before.map(\.id) == now.map(\.id)
            return now.compactMap { task in
                let namesakes = before.filter { $0.title == task.title }
                let reworded = hasSameTasks && task.quiz == nil ? before.first { $0.id == task.id } : nil
                guard let own = namesakes.first(where: { $0.id == task.id }) ?? namesakes.first ?? reworded,
                    let row = rows.firstIndex(where: { $0.step == position && $0.task.line == task.line })
                else { return nil }
                return Place(row: row, step: number, id: own.id, title: own.title)
            }
        }
    }

    private func outcome(at place: Place, in status: AttemptStatus) -> TaskTally.Outcome {
        guard place.step <= status.step else { return .notReached }
        guard let results = status.results else { return status.inputs == 0 ? .unanswered : .notRecorded }
        let task = results.tasks.first { $0.step == place.step && $0.id == place.id }
        guard let isRight = isExam ? task?.lastVerdict : task?.firstVerdict else { return .unanswered }
        return isRight ? .right : .wrong
    }

    private mutating func add(_ entry: Entry) {
        let place = entry.place
        rows[place.row].tally[entry.outcome] += 1
        guard entry.outcome != .notReached else { return }
        if let time = attempts[entry.attempt].status.steps[place.step - 1].tasks.first(where: { $0.id == place.id }) {
            rows[place.row].seconds.append(time.seconds)
        }
        if entry.outcome == .wrong { rows[place.row].failures.append(entry) }
    }

    /// The mistake behind each wrong result, where one was recorded; the most common first.
    package func mistakes(in row: Row) -> [CountedMistake] {
        guard !row.failures.isEmpty else { return [] }
        let current = lab.steps[row.step - 1]
        var known = lab.mistakes(in: current)
        var unread = editions
        var counted: [String: CountedMistake] = [:]
        for failure in row.failures {
            let work = attempts[failure.attempt]
            let place = failure.place
            var made = (work.status.mistakes?.entries ?? []).enumerated().filter { $0.element.step == place.step }
            if made.contains(where: { known[$0.element.key] == nil }),
                let edition = unread.removeValue(forKey: work.attempt.header.logic)
            {
                for step in edition.steps { known.merge(edition.mistakes(in: step)) { first, _ in first } }
            }
            made.removeAll { ![place.title, row.task.title].contains(known[$0.element.key]?.task) }
            let last = work.status.results?.tasks.first { $0.step == place.step && $0.id == place.id }?.mistake
            guard let (index, entry) = isExam ? made.last(where: { $0.element.key == last }) ?? made.last : made.first,
                let text = known[entry.key]?.filled(with: entry.values).text
            else { continue }
            counted[text, default: CountedMistake(text: text, example: (work, index))].learners += 1
        }
        return counted.values.sorted { ($1.learners, $0.text) < ($0.learners, $1.text) }
    }
}
