import Foundation
import SystemIO

/// A value as one line of JSON, for journals, submissions and `--json`.
package enum JSONLine {
    package static func encode(_ value: some Encodable) throws -> String {
        String(decoding: try JSONEncoder.sorted().encode(value), as: UTF8.self)
    }

    package static func decode<T: Decodable>(_ type: T.Type, from line: some StringProtocol) throws -> T {
        try JSONDecoder().decode(type, from: Data(line.utf8))
    }
}
