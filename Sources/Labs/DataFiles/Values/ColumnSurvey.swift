/// Looks at all values of a column to find its type, its decimal mark and the order of its dates.
///
/// A column has a type only if every value has it, so a conversion never damages a value. Otherwise it is text.
struct ColumnSurvey {
    private enum Kind: Int, CaseIterable {
        case number, date, bool, objectID
        /// Digits that must stay as they are.
        case code
        case text
    }

    /// The narrowest type that holds all numbers so far.
    private enum Width: Comparable {
        case int, long, double

        init(_ number: NumberText?) {
            guard let number else {
                self = .int
                return
            }
            self = !number.isInteger ? .double : number.int64.flatMap(Int32.init(exactly:)) == nil ? .long : .int
        }
    }

    private let name: String
    private let declared: DataOptions.FieldType?
    private let decimal: DataOptions.DecimalMark?
    /// The number of values of each kind.
    private var counts = [Int](repeating: 0, count: Kind.allCases.count)
    private var firstExamples = [Example?](repeating: nil, count: Kind.allCases.count)
    private var marks = Convention<DataOptions.DecimalMark>()
    private var orders = Convention<DataOptions.DateOrder>()
    private var widths = (point: Width.int, comma: Width.int)
    private var numbersNeedingContext = 0
    private var shortYear: Example?
    /// Whether a date with a two-digit year proves that the year comes last.
    private var provesYearLast = false
    private var notation: ExportNotation?

    init(name: String, _ options: DataOptions) {
        (self.name, declared, decimal) = (name, options.types[name], options.decimal)
        if options.isExport, declared == nil { notation = ExportNotation() }
    }

    /// `bytes` is trimmed and not empty.
    mutating func add(_ bytes: ValueBytes, isText: Bool, line: Int) {
        guard declared != .string, declared != .json, notation?.add(bytes) != false else { return }
        let kind = isText && declared == nil ? Kind.code : examine(bytes, line: line)
        if counts[kind.rawValue] == 0 { firstExamples[kind.rawValue] = Example(text: bytes.text, line: line) }
        counts[kind.rawValue] += 1
    }

    private mutating func examine(_ bytes: ValueBytes, line: Int) -> Kind {
        let point = decimal == .comma ? nil : NumberText(bytes, mark: ASCII.point)
        let comma =
            decimal == .point ? nil : point?.hasPunctuation == false ? point : NumberText(bytes, mark: ASCII.comma)
        if let number = point ?? comma {
            if number.hasPunctuation {
                marks.add(bytes, line: line, proving: point == nil ? .comma : comma == nil ? .point : nil)
            }
            if number.needsContext { numbersNeedingContext += 1 }
            widths = (max(widths.point, Width(point)), max(widths.comma, Width(comma)))
            return number.isCode ? .code : .number
        }
        if let date = DateText(bytes) {
            if date.hasShortYear, shortYear == nil { shortYear = Example(text: bytes.text, line: line) }
            if date.hasShortYear, !date.mayStartWithYear { provesYearLast = true }
            if date.dependsOnOrder {
                let (dayFirst, monthFirst) = (date.milliseconds(.dayFirst), date.milliseconds(.monthFirst))
                orders.add(
                    bytes, line: line, proving: dayFirst == nil ? .monthFirst : monthFirst == nil ? .dayFirst : nil)
            }
            return .date
        }
        if ValueConverter.bool(bytes) != nil { return .bool }
        return ValueConverter.objectID(bytes) == nil ? .text : .objectID
    }

    private var total: Int { counts.reduce(0, +) }

    private var hasOnlyCodes: Bool {
        let codes = counts[Kind.code.rawValue]
        return codes > 0 && codes + counts[Kind.number.rawValue] == total
    }

    private var kind: Kind {
        switch declared {
        case .int, .long, .double, .decimal: return .number
        case .date: return .date
        case .some: return .text
        case nil:
            if notation?.isObjectID == true { return .objectID }
            return numbersNeedingContext == total || notation?.isText == true
                ? .text : Kind.allCases.first { counts[$0.rawValue] == total } ?? .text
        }
    }

    /// A warning if the column is loaded as text because of a minority of its values.
    var warning: DataProblem? {
        let plurals: [(Kind, String)] = [
            (.number, "numbers"), (.date, "dates"), (.bool, "booleans"), (.objectID, "ids"),
        ]
        guard declared == nil, kind != .objectID, counts[Kind.code.rawValue] == 0,
            let (most, plural) = plurals.first(where: { counts[$0.0.rawValue] * 2 >= total })
        else { return nil }
        let others: [Example] = Kind.allCases.filter { $0 != most }.compactMap { firstExamples[$0.rawValue] }
        guard let odd = others.min(by: { $0.line < $1.line }) else { return nil }
        return DataProblem(
            line: odd.line, "\(name.quoted) has \(plural), but is loaded as text because of \(odd.text.quoted)",
            "Correct the value, list it in `missing`, or confirm the type with `\(DataProblem.types(name, .string))`")
    }

    /// A converter for each column. Columns that reveal no convention follow the other columns of the file.
    static func converters(for surveys: [ColumnSurvey], _ options: DataOptions) throws(DataProblem) -> [ValueConverter]
    {
        var marks = Set(surveys.filter { $0.kind == .number }.flatMap(\.marks.proven))
        // Where semicolons separate the cells, 2.5 may be a version next to numbers with decimal commas.
        if options.separator == .semicolon, marks == [.point] { marks = [] }
        let orders = Set(surveys.filter { $0.kind == .date }.flatMap(\.orders.proven))
        let isYearLast = surveys.contains { $0.kind == .date && $0.provesYearLast }
        let isFromMongoDB = options.isExport && options.separator == .comma && surveys.contains { $0.name == "_id" }
        var converters: [ValueConverter] = []
        for survey in surveys {
            switch survey.kind {
            case .number:
                // MongoDB's tools never separate thousands.
                let hasPoint = isFromMongoDB && survey.marks.ambiguous?.text.utf8.contains(ASCII.point) == true
                converters.append(try survey.numberConverter(others: hasPoint && marks.isEmpty ? [.point] : marks))
            case .date:
                converters.append(try survey.dateConverter(options.dates, others: orders, isYearLast: isYearLast))
            case .bool: converters.append(ValueConverter(name: survey.name, type: .bool))
            case .objectID: converters.append(ValueConverter(name: survey.name, type: .objectId))
            case .code, .text: converters.append(ValueConverter(name: survey.name, type: survey.declared ?? .string))
            }
            converters[converters.count - 1].notation = survey.notation
            converters[converters.count - 1].keepsDigits = survey.hasOnlyCodes
        }
        return converters
    }

    private func numberConverter(others: Set<DataOptions.DecimalMark>) throws(DataProblem) -> ValueConverter {
        var mark = decimal
        if mark == nil { mark = try marks.choice(in: name, others: others, subject: "decimal mark") }
        if mark == nil, let value = marks.ambiguous {
            let (fraction, whole) = value.text.utf8.contains(ASCII.point) ? ("point", "comma") : ("comma", "point")
            throw DataProblem(
                line: value.line,
                "\(value.text.quoted) in \(name.quoted) is ambiguous: the \(fraction) may be a decimal mark or separate thousands",
                DataProblem.adding("decimal: \(fraction)") + " for a fraction, or `decimal: \(whole)` for thousands")
        }
        let width = mark == .comma ? widths.comma : widths.point
        let type: DataOptions.FieldType = width == .int ? .int : width == .long ? .long : .double
        return ValueConverter(name: name, type: declared ?? type, mark: mark ?? .point)
    }

    private func dateConverter(
        _ given: DataOptions.DateOrder?, others: Set<DataOptions.DateOrder>, isYearLast: Bool
    ) throws(DataProblem) -> ValueConverter {
        if let given { return ValueConverter(name: name, type: .date, order: given) }
        let order = try orders.choice(in: name, others: others, subject: "order of day and month")
        let shortYear = isYearLast ? nil : shortYear
        if let value = shortYear ?? (order == nil ? orders.ambiguous : nil) {
            let reason = shortYear == nil ? "the day or the month may come first" : "its year has only two digits"
            throw DataProblem(
                line: value.line, "\(value.text.quoted) in \(name.quoted) is ambiguous: \(reason)",
                DataProblem.adding("dates: day-first` or `dates: month-first"))
        }
        // Another column must not swap the day and month of 01.02.2024.
        let isOpen = orders.ambiguous != nil || !orders.proven.isEmpty
        return ValueConverter(name: name, type: .date, order: isOpen ? order : nil)
    }
}
