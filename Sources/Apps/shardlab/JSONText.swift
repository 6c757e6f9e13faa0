import Foundation
import LabEngine
import SystemIO

/// A command's result as indented JSON.
enum JSONText {
    static func pretty(_ value: some Encodable) throws(Problem) -> String {
        do {
            return String(decoding: try JSONEncoder.sorted(isIndented: true).encode(value), as: UTF8.self)
        } catch {
            throw Problem("Cannot encode the result as JSON: \(error).", kind: .bug)
        }
    }
}
