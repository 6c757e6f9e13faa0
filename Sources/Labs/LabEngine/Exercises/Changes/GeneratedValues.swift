import BSON
import LabSandbox
import SimKernel

/// Replaces the ObjectIds and current times that a run has made with placeholders, so that two runs can be compared.
///
/// They are recognised by their time, so the run must begin after `Sandbox.startNewSecond()`.
struct GeneratedValues {
    private let milliseconds: ClosedRange<Int64>
    private let seconds: ClosedRange<Int64>

    init(from start: Sandbox, to end: Sandbox) {
        milliseconds = start.date...end.date
        seconds = start.date / 1_000...end.date / 1_000
    }

    /// A field that is the same in the old version was not made by the run, whatever its time.
    func masked(_ document: BSONDocument, replacing old: BSONDocument?) -> BSONDocument {
        BSONDocument(document.map { ($0.key, old?[$0.key] == $0.value ? $0.value : masked($0.value)) })
    }

    func masked(_ value: BSONValue) -> BSONValue {
        switch value {
        case .document(let document): .document(masked(document, replacing: nil))
        case .array(let values): .array(values.map { masked($0) })
        case .objectID(let id) where seconds.contains(Int64(id.timestamp)): .javascript("new ObjectId()")
        case .timestamp(let time) where seconds.contains(Int64(time.seconds)): .javascript("new Timestamp()")
        case .date(let time) where milliseconds.contains(time): .javascript("new Date()")
        default: value.int64.map { milliseconds.contains($0) } == true ? .javascript("Date.now()") : value
        }
    }
}

extension Sandbox {
    /// Waits until no existing ObjectId has the current second. The extra millisecond avoids round date literals.
    mutating func startNewSecond() { try? wait(.milliseconds(1_001 - date % 1_000)) }
}
