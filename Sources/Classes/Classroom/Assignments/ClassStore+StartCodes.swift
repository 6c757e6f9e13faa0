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

    /// Records that a learner knows an exam's start code, which lets them start every exam that has it.
    ///
    /// Over the limit, the right code is refused too, or guessing could continue.
    package func enter(startCode text: String, of lab: String, in classID: ClassID, by person: PersonID, clock: Int64)
        throws(StoreError) -> StartCodeRefusal?
    {
        let query = "SELECT start_code FROM assignment WHERE class = ? AND lab = ? AND start_code IS NOT NULL"
        guard let code = try progress.read({ try String.fetchOne($0, sql: query, arguments: [classID, lab]) }) else {
            return nil
        }
        let isRight = JoinCode(text).characters == code
        let bucket = "start code \(person)"
        let nowMs = clock * 1_000
        let refusal = try progress.updateRateLimits([bucket], clockMs: nowMs) { times -> StartCodeRefusal? in
            let refilled = (times[bucket] ?? nowMs) + Self.minuteMs / Int64(Self.maxWrongStartCodes)
            guard refilled <= nowMs + Self.minuteMs else { return .tooManyWrong }
            if isRight { return nil }
            times[bucket] = refilled
            return .wrong
        }
        if let refusal { return refusal }
        try progress.write { db in
            try db.execute(
                sql: "UPDATE member SET entered_code = ? WHERE class = ? AND person = ?",
                arguments: [code, classID, person])
        }
        return nil
    }

    /// Gives a new code to an exam, and to all others that have the same one.
    package func replaceStartCode(of lab: String, in classID: ClassID) throws(StoreError) {
        try progress.write { db in
            try db.execute(
                sql: """
                    UPDATE assignment SET start_code = ?1
                    WHERE class = ?2 AND start_code = (SELECT start_code FROM assignment WHERE class = ?2 AND lab = ?3)
                    """,
                arguments: [JoinCode.random().characters, classID, lab])
            try DataStore.markSchedulesChanged(of: classID, db)
        }
    }
}

extension Schedule {
    /// The code of an exam that opens and is due at the same times, or else a new one.
    package func startCode(for rules: Assignment) -> JoinCode {
        let simultaneous = assignments.values.filter { $0.opens == rules.opens && $0.due == rules.due }
        return simultaneous.compactMap(\.startCode).min { $0.characters < $1.characters } ?? .random()
    }
}
