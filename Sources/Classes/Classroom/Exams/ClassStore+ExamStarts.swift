import SQLDatabase
package import Storage

/// Why a start code was not accepted.
package enum StartCodeRefusal: Sendable {
    case wrong, tooManyWrong

    package var message: String {
        switch self {
        case .wrong: "That is not the current start code. Check it, or ask the staff in the room."
        case .tooManyWrong: "Too many wrong codes. Wait a minute, then try again."
        }
    }
}

extension ClassStore {
    /// For each person and minute. An address has no limit, because a room shares one.
    static let maxWrongStartCodes = 10
    private static let minuteMs: Int64 = 60_000

    /// Starts a learner's clock, unless it has been started. The caller checks the window.
    package func start(_ sitting: ExamSitting, code: String, by person: PersonID, clock: Int64) throws(StoreError)
        -> StartCodeRefusal?
    {
        if let refusal = try refusal(ofCode: code, for: sitting, by: person, clock: clock) { return refusal }
        try progress.write { db in
            // Somebody who was removed from the class and has joined again does not get a second clock.
            try db.execute(
                sql: """
                    INSERT INTO exam_start (class, person, exam, started)
                    SELECT :class, :person, :exam, COALESCE(MIN(began), :now)
                    FROM learner JOIN attempt ON attempt.learner = learner.id
                        JOIN class_attempt ON class_attempt.attempt = attempt.id JOIN assignment USING (class, lab)
                    WHERE person = :person AND class = :class AND exam = :exam AND origin = 'exam'
                    ON CONFLICT DO NOTHING
                    """,
                arguments: ["class": sitting.classID, "person": person, "exam": sitting.exam.id, "now": clock])
            guard db.changesCount > 0 else { return }
            let event = ExamEvent(exam: sitting.exam.id, person: person, text: "Started")
            try Self.add(event, by: nil, in: sitting.classID, clock: clock, db)
            try DataStore.recordGradeChange(of: person, in: sitting.classID, db)
            try DataStore.markSchedulesChanged(of: sitting.classID, db)
        }
        return nil
    }

    /// Over the limit, the right code is refused too, or guessing could continue.
    private func refusal(ofCode text: String, for sitting: ExamSitting, by person: PersonID, clock: Int64)
        throws(StoreError) -> StartCodeRefusal?
    {
        let query = "SELECT start_code FROM exam WHERE class = ? AND id = ? AND start_code IS NOT NULL"
        let stored = try progress.read {
            try String.fetchOne($0, sql: query, arguments: [sitting.classID, sitting.exam.id])
        }
        guard let stored else { return nil }
        let isRight = JoinCode(text).characters == stored
        let bucket = "start code \(person)"
        let nowMs = clock * 1_000
        return try progress.updateRateLimits([bucket], clockMs: nowMs) { times -> StartCodeRefusal? in
            let refilled = (times[bucket] ?? nowMs) + Self.minuteMs / Int64(Self.maxWrongStartCodes)
            guard refilled <= nowMs + Self.minuteMs else { return .tooManyWrong }
            if isRight { return nil }
            times[bucket] = refilled
            return .wrong
        }
    }
}
