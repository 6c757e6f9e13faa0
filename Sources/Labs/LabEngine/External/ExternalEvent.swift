package import BSON
import Foundation
package import SimKernel

/// What happened on the driver port. Connections are numbered from 1.
package enum ExternalEvent: Sendable, Hashable {
    /// `application` is the `appName` of the handshake, or empty.
    case open(Int, application: String)
    case command(Int, database: String, BSONDocument)
    case close(Int)
    /// Virtual time passes while a command waits for its reply.
    case wait(Micros)

    /// An upper bound of its size in the journal.
    package var journalBytes: Int {
        switch self {
        case .open(_, let application): 48 + 6 * application.utf8.count
        case .command(_, let database, let command): 48 + 6 * database.utf8.count + command.bytes.count / 3 * 4
        case .close, .wait: 48
        }
    }
}

/// Codes an event as `{"on": 1, "db": "shop", "bson": "BQAAAAA="}`.
extension ExternalEvent: Codable {
    private enum Key: String, CodingKey {
        case open, app, on, db, bson, close, wait
    }

    package init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: Key.self)
        func connection(_ key: Key) throws -> Int { try fields.decode(Int.self, forKey: key) }
        if fields.contains(.on) {
            let command = try BSONDocument(bytes: Array(try fields.decode(Data.self, forKey: .bson)))
            self = .command(try connection(.on), database: try fields.decode(String.self, forKey: .db), command)
        } else if fields.contains(.open) {
            self = .open(try connection(.open), application: try fields.decode(String.self, forKey: .app))
        } else if fields.contains(.close) {
            self = .close(try connection(.close))
        } else {
            self = .wait(try fields.decode(Micros.self, forKey: .wait))
        }
    }

    package func encode(to encoder: any Encoder) throws {
        var fields = encoder.container(keyedBy: Key.self)
        switch self {
        case .open(let connection, let application):
            try fields.encode(connection, forKey: .open)
            try fields.encode(application, forKey: .app)
        case .command(let connection, let database, let command):
            try fields.encode(connection, forKey: .on)
            try fields.encode(database, forKey: .db)
            try fields.encode(Data(command.bytes), forKey: .bson)
        case .close(let connection): try fields.encode(connection, forKey: .close)
        case .wait(let span): try fields.encode(span, forKey: .wait)
        }
    }
}
