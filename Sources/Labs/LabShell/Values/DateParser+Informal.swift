/// Formats outside of the standard that Node.js reads: `March 5, 2021 2:30 PM`, `03/05/2021`, `5 Mar 2021 14:30 GMT+0100`.
extension DateParser {
    private struct Found {
        var numbers: [Int] = []
        var namedMonth: Int?
        var hasTime = false
        var hasZone = false
    }

    private static let months: [String] = DateString.months.map { $0.lowercased() }
    private static let zoneHours: [String: Int] = [
        "z": 0, "ut": 0, "utc": 0, "gmt": 0, "edt": -4, "est": -5, "cdt": -5, "cst": -6, "mdt": -6, "mst": -7,
        "pdt": -7, "pst": -8,
    ]

    /// Expects lowercase text.
    mutating func readInformal() -> Bool {
        var found = Found()
        while !rest.isEmpty {
            guard readPart(&found) else { return false }
        }
        return setDay(found)
    }

    private mutating func readPart(_ found: inout Found) -> Bool {
        if digitCount > 0 { return readNumber(&found) }
        let letters = rest.prefix { $0 >= UInt8(ascii: "a") }
        if !letters.isEmpty {
            rest.removeFirst(letters.count)
            return apply(word: String(decoding: letters, as: UTF8.self), &found)
        }
        if found.hasTime || found.hasZone, let sign = sign() { return readOffset(sign) }
        if take("(") { rest = rest.drop { $0 != UInt8(ascii: ")") } }
        rest = rest.dropFirst()
        return true
    }

    private mutating func readNumber(_ found: inout Found) -> Bool {
        guard let number = digits(digitCount) else { return false }
        guard take(":") else {
            found.numbers.append(number)
            _ = take("-")
            return true
        }
        guard !found.hasTime, let minute = digits(digitCount) else { return false }
        (hour, self.minute, found.hasTime) = (number, minute, true)
        if take(":"), let second = digits(digitCount) { readFraction(of: second) }
        return true
    }

    private mutating func readOffset(_ sign: Int) -> Bool {
        let count: Int = digitCount
        guard let number = digits(count) else { return false }
        if count > 2 { return setOffset(sign, number / 100, number % 100) }
        let minutes: Int? = take(":") ? digits(2) : nil
        return setOffset(sign, number, minutes ?? 0)
    }

    private mutating func apply(word: String, _ found: inout Found) -> Bool {
        if let index = Self.months.firstIndex(where: { word.hasPrefix($0) }) {
            found.namedMonth = index + 1
            _ = take("-")
        } else if let hours = Self.zoneHours[word] {
            (offsetMinutes, found.hasZone) = (hours * 60, true)
        } else if word == "am" || word == "pm", found.hasTime, hour <= 12 {
            hour = hour % 12 + (word == "pm" ? 12 : 0)
        } else {
            // Other words, such as weekdays, are only ignored before the first number.
            return found.numbers.isEmpty && !found.hasTime && digitCount == 0
        }
        return true
    }

    /// The year comes last, unless the first number cannot be a day. A missing number is 1.
    private mutating func setDay(_ found: Found) -> Bool {
        guard (1...3).contains(found.numbers.count) else { return false }
        let numbers: [Int] = found.numbers + [1, 1]
        let (first, second, third) = (numbers[0], numbers[1], numbers[2])
        let startsWithYear = !(1...31).contains(first)
        if let named = found.namedMonth {
            (year, month, day) = startsWithYear ? (first, named, second) : (second, named, first)
        } else {
            (year, month, day) = startsWithYear ? (first, second, third) : (third, first, second)
        }
        if year < 100 { year += year < 50 ? 2000 : 1900 }
        return true
    }
}
