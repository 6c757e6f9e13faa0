import BSON

/// The sections of OP_MSG: one body, and sequences of documents that belong to it under a name.
enum Sections {
    private struct Sequence {
        let name: String
        var documents: ByteReader
    }

    static func command(_ bytes: UnsafeRawBufferPointer) throws(RequestError) -> WireCommand {
        var reader = ByteReader(bytes)
        var body: BSONDocument?
        var sequences: [Sequence] = []
        while let kind: UInt8 = reader.integer() {
            switch kind {
            case 0:
                guard body == nil else { throw RequestError(code: 40_430, "Multiple body sections in message") }
                body = try reader.document()
            case 1: sequences.append(try sequence(from: &reader, after: sequences))
            default: throw RequestError(code: 40_432, "Unknown section kind \(kind)")
            }
        }
        guard let body else { throw RequestError(code: 40_587, "OP_MSG messages must have a body") }
        guard let database = body["$db"]?.string else {
            throw RequestError(code: 40_571, "OP_MSG requests require a $db argument")
        }
        let document: BSONDocument = sequences.isEmpty ? body : try merge(sequences, into: body, capacity: bytes.count)
        return WireCommand(database: database, document: document)
    }

    private static func sequence(
        from reader: inout ByteReader, after earlier: [Sequence]
    ) throws(RequestError) -> Sequence {
        guard earlier.count < WireLimits.sequences else {
            throw RequestError(code: 233, codeName: "TooManyDocumentSequences", "Too many document sequences in OP_MSG")
        }
        guard let section = reader.sized() else { throw .invalidBSON("a document sequence has a wrong length") }
        var documents = ByteReader(section, from: 4)
        guard let name = documents.cString() else { throw .invalidBSON("a document sequence has no valid name") }
        guard !earlier.contains(where: { $0.name == name }) else {
            throw RequestError(code: 40_431, "Duplicate document sequence: \(name)")
        }
        return Sequence(name: name, documents: documents)
    }

    /// The result may exceed the limits of size and depth, which apply to each of its parts.
    private static func merge(
        _ sequences: [Sequence], into body: BSONDocument, capacity: Int
    ) throws(RequestError) -> BSONDocument {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(capacity + capacity / 4 + 16)
        bytes.append(contentsOf: body.bytes.dropLast())
        for var sequence in sequences {
            guard !body.contains(sequence.name) else {
                throw RequestError(code: 40_433, "Duplicate field between body and document sequence \(sequence.name)")
            }
            beginElement(.array, sequence.name, in: &bytes)
            let start: Int = bytes.count
            bytes.append(littleEndian: Int32(0))
            var index = 0
            while sequence.documents.remaining > 0 {
                guard index < WireLimits.documentsInSequence else {
                    throw RequestError(
                        code: 16, codeName: "InvalidLength",
                        "Write batch sizes must be between 1 and \(WireLimits.documentsInSequence).")
                }
                beginElement(.document, String(index), in: &bytes)
                bytes.append(contentsOf: try sequence.documents.document().bytes)
                index += 1
            }
            endDocument(at: start, in: &bytes)
        }
        endDocument(at: 0, in: &bytes)
        return BSONDocument(uncheckedBytes: bytes)
    }

    private static func beginElement(_ type: BSONType, _ name: String, in bytes: inout [UInt8]) {
        bytes.append(type.rawValue)
        bytes.append(contentsOf: name.utf8)
        bytes.append(0)
    }

    private static func endDocument(at start: Int, in bytes: inout [UInt8]) {
        bytes.append(0)
        let length: Int32 = Int32(truncatingIfNeeded: bytes.count - start).littleEndian
        bytes.withUnsafeMutableBytes { $0.storeBytes(of: length, toByteOffset: start, as: Int32.self) }
    }
}
