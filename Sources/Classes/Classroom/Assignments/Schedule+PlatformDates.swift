package import Storage

/// Dates from a learning platform. Nil means that the platform has none.
extension Schedule {
    /// In `platformDues`, it marks a learner who has no due date although the class has one.
    static let noDueDate = Int64.max

    /// When the platform considers a person's work late. If it has reported no date, the class's is assumed.
    package func platformDue(of lab: String, for person: PersonID) -> Int64? {
        platformDues[person]?[lab] ?? rules(of: lab).flatMap { $0.platformDue ?? $0.due }
    }

    /// A person's own due date on the platform, if the lab follows it.
    func ownPlatformDue(of lab: String, for person: PersonID) -> Int64? {
        guard let own = platformDues[person]?[column(of: lab)], let rules = rules(of: lab), rules.followsPlatform else {
            return nil
        }
        guard own == Self.noDueDate else { return own }
        // A platform cannot exempt anybody from a closing date, or from the end of an exam.
        return rules.isExam ? nil : rules.closes ?? own
    }

    /// Where a date that staff have entered replaces the platform's, a learner's later date there becomes an extension.
    package mutating func keepPlatformExtensions(of old: Schedule) {
        for (lab, rules) in assignments where !rules.followsPlatform && rules.due != old.assignments[lab]?.due {
            for person in old.platformDues.keys {
                guard let own = old.ownPlatformDue(of: lab, for: person), own > old.assignments[lab]?.due ?? .min,
                    own > rules.due ?? .max, own > extensions[person]?[lab] ?? .min
                else { continue }
                extend(column(of: lab), to: min(own, ClassDate.lastDeadline), for: person)
            }
        }
    }

    /// Sets the class's due date, as reported by a column of the platform's gradebook.
    package mutating func setPlatformDue(_ due: Int64?, of lab: String, now: Int64) {
        guard column(of: lab) == lab, let old = rules(of: lab), old.platformDue != due else { return }
        let dates = dates
        changeRules(of: lab) { rules in
            rules.platformDue = due
            if rules.followsPlatform { rules.keepingPlatformOpening { $0.moveDue(to: due, in: dates, now: now) } }
        }
        for (person, own) in platformDues where own[lab] == due ?? Self.noDueDate { platformDues[person]?[lab] = nil }
    }

    /// Sets a lab's opening date from its column, unless staff have changed it. Call it after `setPlatformDue`.
    package mutating func setPlatformOpening(_ opens: Int64?, of lab: String) {
        guard labClass.adoptsDates, var rules = assignments[lab], !rules.isExam else { return }
        let due: Int64 = rules.due ?? .max
        let usable: Int64? = opens.flatMap { $0 > labClass.created && $0 < due ? $0 : nil }
        if rules.opens == rules.platformOpens { rules.opens = usable }
        rules.platformOpens = usable
        assignments[lab] = rules
    }

    /// Sets a learner's due date from a launch. A date equal to the class's is not stored, so that the learner follows
    /// later changes to the class's date.
    package mutating func setPlatformDue(_ due: Int64?, of lab: String, for person: PersonID) {
        guard let rules = rules(of: lab), case let own = due == rules.platformDue ? nil : due ?? Self.noDueDate,
            own != platformDues[person]?[lab]
        else { return }
        platformDues[person, default: [:]][lab] = own
    }
}
