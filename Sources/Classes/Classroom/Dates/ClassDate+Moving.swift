/// Calculates on the calendar, where a day can have 23 or 25 hours.
extension ClassDate {
    /// The difference between two local times.
    package struct Distance {
        fileprivate let seconds: Int64
    }

    /// In whole minutes, because a platform's dates have seconds and those of a form do not.
    func distance(from start: Int64, to end: Int64) -> Distance {
        Distance(seconds: (localTime(end) / 60 - localTime(start) / 60) * 60)
    }

    /// Ignores the times of day.
    func wholeDays(from start: Int64, to end: Int64) -> Distance {
        Distance(days: Int(localTime(end) / LocalTime.day - localTime(start) / LocalTime.day))
    }

    /// If a clock change skips the resulting time, it moves forward by the size of the gap.
    func adding(_ distance: Distance, to seconds: Int64) -> Int64 {
        guard distance.seconds != 0 else { return seconds }
        let wall = localTime(seconds) + distance.seconds
        return zone.instants(atLocalTime: wall).last ?? wall - zone.offset(at: wall - LocalTime.day)
    }

    /// The same time of day, `days` later.
    package func adding(days: Int, to seconds: Int64) -> Int64 { adding(Distance(days: days), to: seconds) }

    /// Returns a message that starts with `subject` if the clocks skip the resulting time.
    package func move(_ date: inout Int64?, by distance: Distance, subject: String) -> String? {
        guard let old = date else { return nil }
        let moved = adding(distance, to: old)
        date = moved
        return localTime(moved) == localTime(old) + distance.seconds ? nil : skippedMessage(subject: subject)
    }

    package func skippedMessage(subject: String) -> String {
        "\(subject) does not exist in \(zone.name), because the clocks go forward then. Choose another time."
    }

    private func localTime(_ seconds: Int64) -> Int64 { seconds + zone.offset(at: seconds) }
}

extension ClassDate.Distance {
    package init(days: Int) { seconds = Int64(days) * LocalTime.day }
}
