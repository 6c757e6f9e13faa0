import Classroom
import Hummingbird
import LabServer
import LabViews
import Storage
import Wording

/// The forms of an exam's dashboard, and of the page with its start code.
struct ExamRoomForm {
    enum Action: String {
        case minutes, release
    }

    let target: ExamRequest

    /// After an outage, those whose time ran out during it get the minutes too.
    static let recentMinutes: Int64 = 30

    private var request: ClassRequest { target.request }
    private var id: String { target.exam.id }

    /// Keeps a form that is sent twice from adding its minutes twice.
    var storedValues: StoredValues {
        let ends = target.schedule.examTimes.values.compactMap { $0[id]?.ends }
        return StoredValues(state: "\(ends.sorted())")
    }

    func perform() throws -> Response {
        var change = try RuleChange(request)
        guard try request.staff.action(Action.self) == .minutes else {
            try request.requireInstructor()
            change.schedule.changeRules(of: id) { $0.setReleased(true) }
            return try change.save(reason: "Released", from: target.path(), on: .live)
                ?? .seeOther(target.path(), notice: Change.exam)
        }
        try storedValues.requireUnchanged(since: request.fields)
        let minutes = try request.minutesToAdd()
        let sittings = change.old.sittings(of: target.exam).filter {
            $1.end >= request.now - Self.recentMinutes * 60 && !change.old.allowsReview(of: $1, now: request.now)
        }
        guard !sittings.isEmpty else { throw SiteError(.conflict, "Nobody is sitting this exam.") }
        for (person, sitting) in sittings {
            change.schedule.add(minutes: minutes, to: sitting, of: person, now: request.now)
        }
        return try change.save(
            reason: "\(counted(minutes, "minute")) added for everybody", from: target.path(), on: .live)
            ?? .seeOther(target.path(), notice: Change.minutes)
    }

    func replaceCode() throws -> Response {
        guard target.exam.startCode != nil else { throw SiteError(.conflict, "This exam has no start code.") }
        var changed = target.schedule
        changed.exams[id]?.startCode = .random()
        try request.classes.save(changed, replacing: target.schedule)
        let event = ExamEvent(exam: id, person: nil, text: "Start code replaced")
        try request.classes.add([event], by: request.visitor.id, in: request.labClass.id, clock: request.now)
        return .seeOther(target.path(ClassAddress.startCodePart))
    }
}

extension ClassRequest {
    func minutesToAdd() throws -> Int {
        guard let minutes = staff.fields.number("minutes"), Assignment.minutesRange.contains(minutes) else {
            throw SiteError(.badRequest, "Enter 1 to \(Assignment.minutesRange.upperBound) minutes.")
        }
        return minutes
    }

    /// For a form that assistants may send with other actions.
    func requireInstructor() throws {
        guard isInstructor else { throw SiteError(.forbidden, "This requires the instructor role.") }
    }
}

extension Markup {
    static func minutesField(_ label: Markup) -> Markup {
        """
        <label class="field"><span>\(label)</span>
          <input type="number" name="minutes" min="1" max="\(Assignment.minutesRange.upperBound)" required></label>
        """
    }
}

extension Schedule {
    /// If their time is up, the minutes count from now.
    mutating func add(minutes: Int, to sitting: ExamSitting, of person: PersonID, now: Int64) {
        var time = examTimes[person]?[sitting.exam.id] ?? ExamTime()
        if sitting.started != nil || now > sitting.end || time.ends != nil {
            time.ends = max(sitting.end, now) + Int64(minutes) * 60
        } else {
            time.extraMinutes += minutes
        }
        examTimes[person, default: [:]][sitting.exam.id] = time
    }
}
