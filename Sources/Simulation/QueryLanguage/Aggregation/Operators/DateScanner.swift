import BSON

/// A position in a date's text, and what was read so far.
struct DateScanner {
    private let scalars: [Unicode.Scalar]
    private(set) var position = 0
    private let text: String
    /// The parse errors in the server's wording, each with its position.
    private(set) var problems: [String] = []

    init(_ text: String) {
        self.text = text
        scalars = Array(text.unicodeScalars)
    }

    var current: Unicode.Scalar? { position < scalars.count ? scalars[position] : nil }
    var next: Unicode.Scalar? { position + 1 < scalars.count ? scalars[position + 1] : nil }
    var isAtEnd: Bool { position >= scalars.count }

    mutating func skip(_ count: Int = 1) { position = min(position + count, scalars.count) }

    mutating func take(_ scalar: Unicode.Scalar) -> Bool {
        guard current == scalar else { return false }
        position += 1
        return true
    }

    /// Up to `most` digits, and how many there were.
    mutating func number(_ most: Int) -> (value: Int64, digits: Int)? {
        var result: (value: Int64, digits: Int) = (0, 0)
        while result.digits < most, let scalar = current, ("0"..."9").contains(scalar) {
            result = (result.value * 10 + Int64(scalar.value - 0x30), result.digits + 1)
            position += 1
        }
        return result.digits > 0 ? result : nil
    }

    /// Reads a run of letters and returns it in lower case.
    mutating func word() -> String {
        var letters = String.UnicodeScalarView()
        while let scalar = current, scalar.isASCII, scalar.properties.isAlphabetic {
            letters.append(scalar)
            position += 1
        }
        return StringFunctions.lowercased(String(letters))
    }

    /// 1 to 12 for a month's name or its first three letters.
    static func month(_ word: String) -> Int64? {
        let names = DateFormat.monthNames.map(StringFunctions.lowercased)
        return names.firstIndex { $0 == word || $0.prefix(3) == word || (word == "sept" && $0 == "september") }
            .map { Int64($0) + 1 }
    }

    /// Minutes east of UTC: "+01:30", "-0500", "+5", "Z", "EST".
    mutating func zone() -> Int64? {
        let isEast = current == "+"
        if isEast || current == "-" {
            position += 1
            guard let first = number(4) else { return nil }
            var minutes = first.digits > 2 ? first.value / 100 * 60 + first.value % 100 : first.value * 60
            if first.digits <= 2, take(":") { minutes += number(2)?.value ?? 0 }
            return isEast ? minutes : -minutes
        }
        let start = position
        if let minutes = Self.zones[word()] { return minutes }
        position = start
        return nil
    }

    private static let zones: [String: Int64] = [
        "z": 0, "utc": 0, "gmt": 0, "est": -300, "edt": -240, "cst": -360, "cdt": -300, "mst": -420, "mdt": -360,
        "pst": -480, "pdt": -420, "cet": 60, "cest": 120, "eet": 120, "eest": 180, "msk": 180, "wet": 0, "west": 60,
        "bst": 60, "jst": 540,
    ]

    /// Notes a problem at a position, or at the current one.
    mutating func fail(_ reason: String, at place: Int? = nil) {
        let place = place ?? position
        problems.append("\(place): \(reason) '\(place < scalars.count ? String(scalars[place]) : "\0")'")
    }

    var error: CommandError {
        Conversion.failed("Error parsing date string '\(text)'; " + problems.joined(separator: "; "))
    }

    var incomplete: CommandError {
        Conversion.failed("an incomplete date/time string has been found, with elements missing: \"\(text)\"")
    }
}

/// The date fields parsed from a string.
struct DateFields: Sendable, Hashable {
    var year: Int64?
    var month: Int64?
    var day: Int64?
    var clock: Int64?
    /// Minutes east of UTC, if the text names a zone.
    var zone: Int64?

    /// - Parameter zoneText: The zone's name in the text, for errors.
    func milliseconds(
        _ scanner: inout DateScanner, in outer: DateZone, end: Int, zoneText: String?
    ) throws(CommandError) -> Int64 {
        guard let year, let month else { throw scanner.incomplete }
        let day = day ?? 1
        guard (1...12).contains(month), (1...DateArithmetic.daysIn(month: month, year: year)).contains(day) else {
            scanner.fail("The parsed date was invalid", at: end)
            throw scanner.error
        }
        if zone != nil, !outer.isUTC {
            throw Conversion.failed(
                "you cannot pass in a date/time string with "
                    + (zoneText.map { "time zone information ('\($0)')" } ?? "GMT offset")
                    + " together with a timezone argument")
        }
        let days = CalendarTime.day(year: year, month: month, day: day)
        let local = days * DateArithmetic.dayMs + (clock ?? 0)
        return zone.map { local - $0 * 60_000 } ?? outer.milliseconds(fromLocal: local)
    }
}
