import BSON
import SimKernel

/// Prints values as mongosh does, which uses node's `util.inspect` with a depth of 6 and lines of up to 80 characters.
struct Inspector {
    /// Shows the scans of a sharded plan, which mongosh's depth hides.
    static let planDepthLimit: Int = 14
    /// Shows why a validator refuses a document, which is at the deepest level of its report.
    static let errorDepthLimit: Int = 24
    static let breakLength = 80
    static let compact = 3

    /// Deeper objects are printed as `[Object]`.
    var depthLimit: Int = 6
    var indentation = 0
    /// The level of the object that was entered last.
    var lastLevel = 0
    var open: [Reference] = []
    /// A lower bound of the text's length. An object that is referred to many times is printed each time, so a small value
    /// can have a huge text.
    private var writtenBytes = 0
    /// Whether to print the shortened form; see `Brief`.
    var isBrief = false
    /// Whether a list was truncated.
    private(set) var hasCut = false
    /// Beyond this length the rest is left out, because the caller doesn't show it.
    private let limitBytes: Int

    init(limitBytes: Int) { self.limitBytes = limitBytes }

    /// The text of an input's result: a string without quotes, nothing for undefined.
    static func result(_ value: Value, in machine: inout Machine) -> String? {
        switch value {
        case .undefined: return nil
        case .string(let text): return text
        default: return text(of: value, in: &machine)
        }
    }

    static func text(of value: Value, in machine: inout Machine, limitBytes: Int? = nil) -> String {
        var inspector = Inspector(limitBytes: limitBytes ?? machine.limits.outputBytes)
        return inspector.text(of: value, level: 0, in: &machine)
    }

    mutating func text(of value: Value, level: Int, in machine: inout Machine) -> String {
        // The text already exceeds the limit, so the rest is not needed.
        guard writtenBytes <= limitBytes else { return "" }
        writtenBytes += 1
        if case .string(let text) = value { writtenBytes += text.utf8.count }
        switch value {
        case .undefined: return "undefined"
        case .null: return "null"
        case .bool(let value): return value ? "true" : "false"
        case .number(let number): return number == 0 && number.sign == .minus ? "-0" : NumberText.text(number)
        case .string(let text): return string(text)
        case .object(let reference):
            let before = writtenBytes
            let text = self.text(of: reference, level: level, in: &machine)
            writtenBytes = max(writtenBytes, before + text.utf8.count)
            return text
        }
    }

    /// A long string with line ends is printed as one literal per line.
    private func string(_ text: String) -> String {
        let count = text.utf16.count
        guard count > 16, count > Self.breakLength - indentation - 4, text.utf8.contains(0x0A) else {
            return StringLiteral.quoted(text)
        }
        var lines: [String] = []
        var line = ""
        for scalar in text.unicodeScalars {
            line.unicodeScalars.append(scalar)
            if scalar == "\n" {
                lines.append(line)
                line = ""
            }
        }
        if !line.isEmpty { lines.append(line) }
        let margin = String(repeating: " ", count: indentation + 2)
        return lines.map(StringLiteral.quoted).joined(separator: " +\n" + margin)
    }

    private mutating func text(of reference: Reference, level: Int, in machine: inout Machine) -> String {
        if open.contains(reference) { return "[Circular *1]" }
        machine.expand(reference)
        machine.meter.spend(machine.size(of: .object(reference)) / 64)
        switch machine.state.heap[reference] {
        case .document(let fields):
            if level > depthLimit { return "[Object]" }
            return object(fields, reference, level, &machine)
        case .error(let fields): return error(fields)
        case .array(let values):
            if level > depthLimit { return "[Array]" }
            return array(values.all, reference, level, &machine)
        case .set(let set):
            if level > depthLimit { return "[Set]" }
            return self.set(set.keys, reference, level, &machine)
        case .map(let map):
            if level > depthLimit { return "[Map]" }
            return self.map(map, reference, level, &machine)
        case .function(let closure):
            return closure.name.isEmpty ? "[Function (anonymous)]" : "[Function: \(closure.name)]"
        case .method(let method, _): return "[Function: \(method.name)]"
        case .date(let milliseconds): return DateString.iso(milliseconds).map { "ISODate('\($0)')" } ?? "Invalid Date"
        case .bson(let value): return BSONText.printed(value)
        case .regularExpression(let regex): return "/\(regex.pattern)/\(regex.options)"
        case .cursor: return "[Cursor]"
        case .database(let name): return name
        case .collection(let database, let name): return "\(database).\(name)"
        case .linkedDatabase(let name, _): return name
        case .linkedCollection(let collection, _): return collection.namespace
        case .session(let place):
            let id =
                machine.state.client.sessions.indices.contains(place)
                ? machine.state.client.sessions[place].id.uuidText : nil
            return "[ClientSession \(id ?? "")]"
        case .connection(let link): return machine.uri(of: link)
        case .bulk, .bulkSelection: return "[Bulk]"
        case .explainable(let database, let name, _, _): return "Explainable(\(database).\(name))"
        case .namespace(let name): return "[\(name): help(\"\(name)\") lists its methods]"
        case .lazyDocument, .scope, .free: return "{}"
        }
    }

    private func error(_ fields: PropertyMap) -> String {
        var name = "Error"
        var message = ""
        if case .string(let text) = fields["name"] { name = text }
        if case .string(let text) = fields["codeName"] { name += "[\(text)]" }
        if case .string(let text) = fields["message"] { message = text }
        return "\(name): \(message)"
    }

    private mutating func object(
        _ fields: PropertyMap, _ reference: Reference, _ level: Int, _ machine: inout Machine
    ) -> String {
        if fields.count == 0 { return "{}" }
        enter(reference, level)
        var entries: [String] = []
        let shown = isBrief ? fields.briefCount : fields.count
        for (key, value) in zip(fields.keys, fields.values).prefix(shown) where writtenBytes <= limitBytes {
            if isBrief, level == 0, Brief.hidden.contains(key), fields["ok"] != nil { continue }
            writtenBytes += key.utf8.count
            indentation += 2
            let text = self.text(of: value, level: level + 1, in: &machine)
            indentation -= 2
            entries.append("\(StringLiteral.key(key)): \(text)")
        }
        open.removeLast()
        note(more: fields.count - shown, &entries)
        return combine(entries, "{", "}", level: level, isGrouped: false)
    }

    private mutating func array(
        _ values: [Value], _ reference: Reference, _ level: Int, _ machine: inout Machine
    ) -> String {
        if values.isEmpty { return "[]" }
        enter(reference, level)
        var entries: [String] = []
        var allNumbers = true
        let shown = isBrief ? Brief.count(of: values) : values.count
        for value in values.prefix(shown) where writtenBytes <= limitBytes {
            if case .number = value {} else { allNumbers = false }
            indentation += 2
            entries.append(text(of: value, level: level + 1, in: &machine))
            indentation -= 2
        }
        open.removeLast()
        if entries.count > 6 {
            var grouped = grouped(entries, alignRight: allNumbers)
            if grouped.count != entries.count {
                note(more: values.count - shown, &grouped)
                return combine(grouped, "[", "]", level: level, isGrouped: true)
            }
        }
        note(more: values.count - shown, &entries)
        return combine(entries, "[", "]", level: level, isGrouped: false)
    }

    private mutating func note(more count: Int, _ entries: inout [String]) {
        guard count > 0 else { return }
        hasCut = true
        entries.append("... and \(NumberText.grouped(Double(count))) more")
    }

    private mutating func set(
        _ values: [Value], _ reference: Reference, _ level: Int, _ machine: inout Machine
    ) -> String {
        let base = "Set(\(values.count))"
        if values.isEmpty { return base + " {}" }
        enter(reference, level)
        var entries: [String] = []
        for value in values where writtenBytes <= limitBytes {
            indentation += 2
            entries.append(text(of: value, level: level + 1, in: &machine))
            indentation -= 2
        }
        open.removeLast()
        return combine(entries, base + " {", "}", level: level, isGrouped: false)
    }

    private mutating func map(
        _ map: MapEntries, _ reference: Reference, _ level: Int, _ machine: inout Machine
    ) -> String {
        let base = "Map(\(map.keys.count))"
        if map.keys.isEmpty { return base + " {}" }
        enter(reference, level)
        var entries: [String] = []
        indentation += 2
        for (key, value) in zip(map.keys, map.values) where writtenBytes <= limitBytes {
            let left = text(of: key, level: level + 1, in: &machine)
            entries.append(left + " => " + text(of: value, level: level + 1, in: &machine))
        }
        indentation -= 2
        open.removeLast()
        return combine(entries, base + " {", "}", level: level, isGrouped: false)
    }

    private mutating func enter(_ reference: Reference, _ level: Int) {
        open.append(reference)
        lastLevel = level
    }
}
