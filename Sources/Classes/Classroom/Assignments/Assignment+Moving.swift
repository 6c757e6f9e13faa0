/// The dates of an assignment move together, on the calendar of its class.
///
/// Each method returns a problem for every date whose time the clocks skip. A form refuses such a move, and otherwise
/// the date falls after the gap.
extension Assignment {
    /// The opening date moves by as many days as the due date, and the closing date keeps its distance from it.
    @discardableResult
    package mutating func moveDue(to date: Int64?, in dates: ClassDate, now: Int64) -> [Field: String] {
        defer { due = date }
        guard let date, let due else { return [:] }
        var problems: [Field: String] = [:]
        problems[.opens] = moveOpening(by: dates.wholeDays(from: due, to: date), in: dates, now: now)
        problems[.closes] = dates.move(&closes, by: dates.distance(from: due, to: date), subject: "The closing date")
        return problems
    }

    @discardableResult
    package mutating func moveDates(days: Int, in dates: ClassDate, now: Int64) -> [Field: String] {
        let distance = ClassDate.Distance(days: days)
        var problems: [Field: String] = [:]
        problems[.opens] = moveOpening(by: distance, in: dates, now: now)
        problems[.due] = dates.move(&due, by: distance, subject: "The due date")
        problems[.closes] = dates.move(&closes, by: distance, subject: "The closing date")
        return problems
    }

    /// Makes a move after which an opening date from the platform still follows the platform.
    mutating func keepingPlatformOpening(_ move: (inout Assignment) -> Void) {
        let follows: Bool = opens == platformOpens
        move(&self)
        if follows { platformOpens = opens }
    }

    /// A lab that has opened stays open, so that postponing it locks nobody out. An exam moves as a whole.
    private mutating func moveOpening(by distance: ClassDate.Distance, in dates: ClassDate, now: Int64) -> String? {
        guard isExam || opens ?? .min > now else { return nil }
        return dates.move(&opens, by: distance, subject: "The opening date")
    }
}
