import BSON

@testable import DataFiles

/// The documents without generated ids, then the warnings; or the error.
func read(_ bytes: [UInt8], _ format: DataOptions.Format = .csv, _ configure: Configure = { _ in }) -> String {
    var options = DataOptions(format: format)
    configure(&options)
    let line = { (problem: DataProblem) in "\(problem.line ?? 0): \(problem.message). \(problem.remedy)" }
    do {
        let data = try FileContent.decoding(bytes).dataSet(options).get()
        let documents: [String] = data.documents.map { document in
            guard case .objectID(let id) = document["_id"], id.hex.hasPrefix("67748580") else { return text(document) }
            return text(document.setting("_id", nil))
        }
        return (documents + data.warnings.map(line)).joined(separator: " | ")
    } catch {
        return line(error)
    }
}

func read(_ text: String, _ format: DataOptions.Format = .csv, _ configure: Configure = { _ in }) -> String {
    read(Array(text.utf8), format, configure)
}

typealias Configure = @Sendable (inout DataOptions) -> Void

private func text(_ document: BSONDocument) -> String {
    document.map { "\($0.key)=\(text($0.value))" }.joined(separator: " ")
}

/// Shows the type: `1`, `1L`, `1.0`, `1m`, `'1'`.
private func text(_ value: BSONValue) -> String {
    switch value {
    case .string(let text): "'\(text)'"
    case .int64(let number): "\(number)L"
    case .double(let number): "\(number)"
    case .decimal128(let number): "\(number)m"
    case .date(let milliseconds): CalendarTime.text(milliseconds: milliseconds) ?? "\(milliseconds) ms"
    case .objectID(let id): "#" + id.hex
    case .document(let document): "{\(text(document))}"
    default: ExtendedJSON.relaxed(value)
    }
}
