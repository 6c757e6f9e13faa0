import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import SimKernel

extension ProbeSpecification {
    /// Whether writes are acknowledged, which is false for `w: 0`.
    var acknowledges: Bool { writeOptions["writeConcern"]?.document?["w"]?.int64 != 0 }
}

extension Probe {
    /// A write sets the number that reads check, and leaves its mark in the document so that a loss can be detected.
    func command(_ operation: Int, on namespace: Namespace) -> BSONDocument {
        let entry = operations[operation]
        let session = entry.transaction.map { sessions.fields($0) } ?? BSONDocument()
        if var command = request(of: entry)?.command(for: entry), let connection = connection(of: entry) {
            command.append(fieldsOf: entry.isWrite ? connection.writeOptions : connection.readOptions)
            command.append(fieldsOf: session)
            return command
        }
        let filter: BSONDocument = ["_id": .string(specification.key(entry.key))]
        guard let number = entry.number else {
            return BSONDocument(
                [("find", .string(namespace.collection)), ("filter", .document(filter)), ("limit", 1)]
                    + Array(specification.readOptions.map { ($0.key, $0.value) }))
        }
        return BSONDocument(
            write(number, filter: filter, to: namespace.collection)
                + (Array(specification.writeOptions) + Array(session)).map { ($0.key, $0.value) })
    }

    private func write(_ number: Int, filter: BSONDocument, to collection: String) -> [(String, BSONValue)] {
        if specification.inserts {
            let name = specification.name
            let document: BSONDocument = [
                "_id": .string("\(name)/\(number)"), "probe": .string(name), "n": .number(Int64(number)),
            ]
            return [("insert", .string(collection)), ("documents", [.document(document)])]
        }
        let change: BSONDocument = ["$set": ["n": .int64(Int64(number))], "$bit": ProbeMark(number).change]
        let update: BSONDocument = ["q": .document(filter), "u": .document(change), "upsert": true]
        return [("update", .string(collection)), ("updates", [.document(update)])]
    }
}

/// A write's bit in the field `marks` of its document. A list of numbers would make each write slower than the last.
struct ProbeMark {
    let word: String
    let bit: Int64

    init(_ number: Int) {
        word = String(number / Int64.bitWidth)
        bit = 1 << Int64(number % Int64.bitWidth)
    }

    /// The operand of `$bit` that sets it.
    var change: BSONValue { ["marks.\(word)": ["or": .int64(bit)]] }

    func isSet(in document: BSONDocument) -> Bool { (document.value(at: ["marks", word])?.int64 ?? 0) & bit != 0 }
}

/// Reads the cluster's replies for a probe.
enum ProbeReply {
    /// The command's error, or else its first write error, or else its write concern error.
    static func error(in reply: BSONDocument) -> CommandError? {
        guard reply["ok"]?.double == 1 else { return CommandError(reply: reply) }
        let error = reply["writeErrors"]?.array?.first?.document ?? reply["writeConcernError"]?.document
        return error.map { CommandError(reply: $0) }
    }

    /// The write number in the document that a read found; nil if it found none.
    static func number(in reply: BSONDocument) -> Int? {
        reply["cursor"]?.document?["firstBatch"]?.array?.first?.document?["n"]?.int64.map { Int($0) }
    }
}
