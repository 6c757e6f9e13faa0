import BSON

/// `$dateFromString` with a `format`.
enum FormattedDate {
    static func milliseconds(
        _ text: String, format: String, in zone: DateZone
    ) throws(CommandError) -> Int64 {
        var reader = Reader(scanner: DateScanner(text))
        return try reader.read(format, in: zone)
    }

    private struct Reader {
        var scanner: DateScanner
        var fields = DateFields()
        /// The parsed numbers by format letter: Y, m, d, H, M, S, L, j, G, V and u.
        var numbers: [Character: Int64] = [:]

        mutating func read(_ format: String, in zone: DateZone) throws(CommandError) -> Int64 {
            var isEscape = false
            for character in format {
                if !isEscape, character == "%" {
                    isEscape = true
                    continue
                }
                if scanner.isAtEnd {
                    scanner.fail("Not enough data available to satisfy format")
                    break
                }
                if isEscape, character != "%" {
                    specified(character)
                } else if !scanner.take(character.unicodeScalars.first ?? " ") {
                    scanner.fail("Format literal not found")
                    scanner.skip()
                }
                isEscape = false
            }
            if !scanner.isAtEnd { scanner.fail("Trailing data") }
            guard scanner.problems.isEmpty else { throw scanner.error }
            return try date(in: zone)
        }

        private mutating func specified(_ letter: Character) {
            switch letter {
            case "b", "B":
                let start = scanner.position
                fields.month = DateScanner.month(scanner.word())
                if fields.month == nil { scanner.fail("A textual month could not be found", at: start) }
            case "z":
                fields.zone = scanner.zone()
                if fields.zone == nil { scanner.fail("The timezone could not be found in the database") }
            case "Z":
                let isWest = scanner.current == "-"
                guard isWest || scanner.current == "+" else {
                    scanner.fail("Invalid timezone offset in minutes")
                    return
                }
                scanner.skip()
                fields.zone = scanner.number(4).map { isWest ? -$0.value : $0.value }
            default: number(letter)
            }
        }

        private mutating func number(_ letter: Character) {
            let kinds: [Character: (most: Int, name: String)] = [
                "Y": (4, "four digit year"), "G": (4, "four digit ISO year"), "m": (2, "two digit month"),
                "d": (2, "two digit day"), "H": (2, "two digit hour"), "M": (2, "two digit minute"),
                "S": (2, "two digit second"), "L": (3, "three digit millisecond"), "j": (3, "three digit day-of-year"),
                "V": (2, "two digit ISO week"), "u": (1, "one digit ISO day of week"),
            ]
            guard let kind = kinds[letter] else { return }
            let start = scanner.position
            guard let found = scanner.number(kind.most), !"MS".contains(letter) || found.digits == 2 else {
                scanner.fail("A \(kind.name) could not be found", at: start)
                return
            }
            numbers[letter] = found.value
        }

        private mutating func date(in zone: DateZone) throws(CommandError) -> Int64 {
            let end = scanner.position
            let time = (numbers["H"] ?? 0, numbers["M"] ?? 0, numbers["S"] ?? 0)
            guard time.0 < 24, time.1 < 60, time.2 < 60 else {
                scanner.fail("The parsed time was invalid", at: end)
                throw scanner.error
            }
            fields.clock = ((time.0 * 60 + time.1) * 60 + time.2) * 1_000 + (numbers["L"] ?? 0)
            (fields.year, fields.month) = (numbers["Y"], fields.month ?? numbers["m"])
            fields.day = numbers["d"]
            if let year = numbers["G"] {
                guard fields.month == nil, fields.day == nil else {
                    scanner.fail("Mixing of ISO dates with natural dates is not allowed", at: end)
                    throw scanner.error
                }
                set(DateParts(isoWeekYear: year, week: numbers["V"] ?? 1, day: numbers["u"] ?? 1))
            } else if let day = numbers["j"], let year = numbers["Y"] {
                // The server counts the days of the year from 0 here.
                set(DateParts((CalendarTime.day(year: year, month: 1, day: 1) + day) * DateArithmetic.dayMs))
            }
            guard fields.day != nil else { throw scanner.incomplete }
            return try fields.milliseconds(&scanner, in: zone, end: end, zoneText: nil)
        }

        private mutating func set(_ date: DateParts) {
            (fields.year, fields.month, fields.day) = (date.year, date.month, date.day)
        }
    }
}
