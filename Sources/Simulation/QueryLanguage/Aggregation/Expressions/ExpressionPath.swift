import BSON
import SimKernel

extension FieldPath {
    /// Evaluates the path as expressions do: an array on the path yields an array of its documents' values, and numeric
    /// components are not array positions.
    func value(in value: BSONValue?, from index: Int = 0) -> BSONValue? {
        guard index < parts.count else { return value }
        switch value {
        case .document(let document):
            return self.value(in: document[metered: parts[index]], from: index + 1)
        case .array(let elements):
            if elements.count > 64 { WorkMeter.spend(elements.count / 16) }
            return .array(
                elements.compactMap { element -> BSONValue? in
                    guard case .document = element else { return .none }
                    return self.value(in: element, from: index)
                })
        default:
            return nil
        }
    }

    func value(in document: BSONDocument) -> BSONValue? {
        guard let value = document[metered: parts[0]] else { return nil }
        return parts.count == 1 ? value : self.value(in: value, from: 1)
    }
}
