import BSON

/// Reads dates in their usual forms, as `$toDate` and `$dateFromString` do: "2026-07-04T10:00:00Z", "07/04/2026",
/// "4 July 2026 10 pm".
struct DateText {
    private var scanner: DateScanner
    private var fields = DateFields()
    /// The zone's name, if it has one.
    private var zoneText: String?
    /// A number before a month's name or after it.
    private var looseDay: Int64?

    /// - Throws: ConversionFailure (241).
    static func milliseconds(_ text: String, in zone: DateZone = .utc) throws(CommandError) -> Int64 {
        var reader = DateText(scanner: DateScanner(text))
        guard !text.isEmpty else {
            reader.scanner.fail("Empty string")
            throw reader.scanner.error
        }
        while !reader.scanner.isAtEnd { reader.readPart() }
        guard reader.scanner.problems.isEmpty else { throw reader.scanner.error }
        reader.fields.day = reader.fields.day ?? reader.looseDay
        let end = reader.scanner.position + 1
        return try reader.fields.milliseconds(&reader.scanner, in: zone, end: end, zoneText: reader.zoneText)
    }

    private mutating func readPart() {
        guard let character = scanner.current else { return }
        switch character {
        case " ", ",", "\t": scanner.skip()
        case "0"..."9": readNumber()
        case "+", "-":
            guard fields.clock != nil, fields.zone == nil, let zone = scanner.zone() else { return unexpected() }
            fields.zone = zone
        case _ where character.isASCII && character.properties.isAlphabetic: readWord()
        default: unexpected()
        }
    }

    private mutating func unexpected() {
        scanner.fail("Unexpected character")
        scanner.skip()
    }

    private mutating func readWord() {
        let start = scanner
        let word = scanner.word()
        if word == "t", fields.clock == nil, let next = scanner.current, ("0"..."9").contains(next) {
            if let hour = scanner.number(2) { readTime(hour.value) }
        } else if let month = DateScanner.month(word) {
            fields.month = month
            fields.day = looseDay
            looseDay = nil
        } else if DateOperand.daysOfWeek.contains(where: { $0 == word || $0.prefix(3) == word }) {
            return
        } else {
            scanner = start
            if fields.zone == nil, let zone = scanner.zone() {
                (fields.zone, zoneText) = (zone, StringFunctions.uppercased(word))
                return
            }
            scanner = start
            scanner.fail(
                fields.zone == nil && zoneText == nil
                    ? "passing a time zone identifier as part of the string is not allowed"
                    : "Double timezone specification")
            zoneText = word
            scanner.skip(word.utf8.count)
        }
    }

    private mutating func readNumber() {
        let start = scanner
        guard let first = scanner.number(8) else { return }
        let word = peekedWord()
        if scanner.current == ":" || word == "am" || word == "pm" {
            scanner = start
            if let hour = scanner.number(2) { readTime(hour.value) }
        } else if first.digits == 8 {
            (fields.year, fields.month, fields.day) = (first.value / 10_000, first.value / 100 % 100, first.value % 100)
        } else if let separator = scanner.current, ["-", "/", "."].contains(separator), fields.year == nil {
            readDate(first, separator, from: start)
        } else if first.digits <= 2, looseDay == nil, fields.day == nil {
            for suffix in ["st", "nd", "rd", "th"] where word == suffix { scanner.skip(2) }
            if fields.month != nil { fields.day = first.value } else { looseDay = first.value }
        } else if fields.month != nil, fields.year == nil {
            fields.year = Self.full(first)
        } else {
            scanner = start
            unexpected()
        }
    }

    /// The letters that follow, in lower case.
    private func peekedWord() -> String {
        var ahead = scanner
        while ahead.current == " " { ahead.skip() }
        return ahead.word()
    }

    /// Expands a two-digit year: 70 to 99 are in the 1900s, the others in the 2000s.
    private static func full(_ year: (value: Int64, digits: Int)) -> Int64 {
        year.digits > 2 ? year.value : year.value + (year.value < 70 ? 2000 : 1900)
    }

    /// Year first, or month first with slashes, or day first with dots or hyphens.
    private mutating func readDate(
        _ first: (value: Int64, digits: Int), _ separator: Unicode.Scalar, from start: DateScanner
    ) {
        scanner.skip()
        let named = DateScanner.month(scanner.current.map { ("0"..."9").contains($0) } == true ? "" : scanner.word())
        guard let second = named.map({ (value: $0, digits: 2) }) ?? scanner.number(2) else {
            scanner = start
            return unexpected()
        }
        if first.digits == 4 {
            (fields.year, fields.month) = (first.value, second.value)
            if second.value > 12 {
                scanner = start
                scanner.skip(first.digits + 2)
                return unexpected()
            }
            if scanner.take(separator) { fields.day = scanner.number(2)?.value }
            return
        }
        guard scanner.take(separator), let third = scanner.number(4), separator != "/" || first.value <= 12 else {
            scanner = start
            return unexpected()
        }
        fields.year = Self.full(third)
        (fields.month, fields.day) =
            separator == "/" && named == nil ? (first.value, second.value) : (second.value, first.value)
    }

    /// Reads the rest of a time, after its hour.
    private mutating func readTime(_ hour: Int64) {
        guard fields.clock == nil else {
            scanner.fail("Double time specification")
            return scanner.skip()
        }
        var (hour, minute, second, fraction) = (hour, Int64(0), Int64(0), Int64(0))
        if scanner.take(":") {
            minute = scanner.number(2)?.value ?? 0
        } else if let more = scanner.number(2) {
            minute = more.value
        }
        if scanner.take(":") {
            second = scanner.number(2)?.value ?? 0
        } else if let more = scanner.number(2) {
            second = more.value
        }
        if scanner.current == ".", let next = scanner.next, ("0"..."9").contains(next) {
            scanner.skip()
            if let digits = scanner.number(3) { fraction = digits.value * [1, 100, 10, 1][digits.digits] }
            _ = scanner.number(9)
        }
        let half = peekedWord()
        if half == "am" || half == "pm" {
            while scanner.current == " " { scanner.skip() }
            scanner.skip(2)
            hour = hour % 12 + (half == "pm" ? 12 : 0)
        }
        guard hour < 24, minute < 60, second < 60 else {
            return scanner.fail("The parsed time was invalid", at: scanner.position + 1)
        }
        fields.clock = ((hour * 60 + minute) * 60 + second) * 1_000 + fraction
    }
}
