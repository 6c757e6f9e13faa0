import BSON
import SimKernel
import TestSupport
import Testing

@testable import MongoWire

@Suite struct CodecTests {
    private static let insert: BSONDocument = ["insert": "a", "$db": "db"]
    private static let batch: [UInt8] = message(
        [0] + insert.bytes + sequence("documents", [["_id": 1], ["a": [1, "b"]]]))
    private static let handshake: [UInt8] = frame(
        2_004, word(0) + "admin.$cmd\0".utf8 + word(0) + word(-1) + BSONDocument([("$query", ["isMaster": 1])]).bytes)

    private static func word(_ value: Int) -> [UInt8] { (0..<4).map { UInt8(truncatingIfNeeded: value >> (8 * $0)) } }

    private static func frame(_ opCode: Int, _ payload: [UInt8]) -> [UInt8] {
        [16 + payload.count, 7, 0, opCode].flatMap(word) + payload
    }

    private static func message(_ sections: [UInt8], flags: Int = 0) -> [UInt8] { frame(2_013, word(flags) + sections) }

    private static func sequence(_ name: String, _ documents: [BSONDocument]) -> [UInt8] {
        let contents: [UInt8] = Array(name.utf8) + [0] + documents.flatMap(\.bytes)
        return [1] + word(4 + contents.count) + contents
    }

    private static func compressed(_ original: [UInt8], claiming size: Int? = nil) -> [UInt8] {
        let payload = Array(original[16...])
        let head: [UInt8] = Array(original[12..<16]) + word(size ?? payload.count) + [2]
        return frame(2_012, head + (Compressor.zlib.compress(payload) ?? []))
    }

    private func decode(_ bytes: [UInt8]) throws(FrameError) -> WireRequest {
        try bytes.withUnsafeBytes(WireRequest.decoding).get()
    }

    @Test func sequencesBecomeArraysWhereverTheBodyIs() throws {
        let sections: [UInt8] =
            Self.sequence("ops", [["a": 1], [:]]) + [0] + Self.insert.bytes + Self.sequence("nsInfo", [])
        let command: WireCommand = try decode(Self.message(sections)).command.get()
        #expect(command.database == "db")
        #expect(command.document == ["insert": "a", "$db": "db", "ops": [["a": 1], [:]], "nsInfo": []])
    }

    @Test func aLegacyQueryIsUnwrapped() throws {
        let request: WireRequest = try decode(Self.handshake)
        #expect(request.envelope.isLegacy)
        #expect(try request.command.get() == WireCommand(database: "admin", document: ["isMaster": 1]))
    }

    /// The check value of CRC-32C.
    @Test func checksum() { #expect(Array("123456789".utf8).withUnsafeBytes(Checksum.crc32c) == 0xE306_9283) }

    @Test func compressedDataMustHaveTheClaimedSize() throws {
        #expect(try decode(Self.compressed(Self.batch)).command == decode(Self.batch).command)
        for size in [0, Self.batch.count - 17, Self.batch.count - 15, 40_000_000] {
            #expect(throws: FrameError.badCompression) { try decode(Self.compressed(Self.batch, claiming: size)) }
        }
        #expect(throws: FrameError.unknownOpCode(2_012)) { try decode(Self.compressed(Self.compressed(Self.batch))) }
    }

    @Test func invalidSectionsAreErrorsOfTheCommand() throws {
        let body: [UInt8] = [0] + Self.insert.bytes
        let empty: [UInt8] = Self.sequence("a", [])
        let cases: [([UInt8], Int32)] = [
            (body + body, 40_430), (body + empty + empty, 40_431), (body + [9], 40_432),
            (body + Self.sequence("insert", []), 40_433), ([0] + BSONDocument().bytes, 40_571), (empty, 40_587),
            (Array(body.dropLast()), 22),
        ]
        for (sections, code) in cases {
            let request: WireRequest = try decode(Self.message(sections))
            #expect(#expect(throws: RequestError.self) { try request.command.get() }?.code == code)
        }
    }

    @Test(arguments: [nil, Compressor.noop, .zlib])
    func aReplyIsAValidMessage(compressor: Compressor?) throws {
        let reply = WireReply(Self.insert, id: 3, to: Envelope(requestID: 7, compressor: compressor), moreToCome: true)
        let read: WireRequest = try decode(reply.head + reply.body)
        #expect(read.envelope == Envelope(requestID: 3, compressor: compressor, expectsReply: false))
        #expect(try read.command.get().document == Self.insert)
    }

    @Test func everyTruncationIsRefused() {
        for valid in [Self.batch, Self.handshake, Self.compressed(Self.batch)] {
            for count in 0..<valid.count { #expect(throws: FrameError.self) { try decode(Array(valid[..<count])) } }
        }
    }

    /// Nothing traps, and whatever is accepted is valid BSON, which the cluster reads without checks.
    @Test(arguments: UInt64(1)...sampled(1, full: 4))
    func damagedMessages(seed: UInt64) throws {
        var generator = Generator(seed: seed)
        var accepted = 0
        for round in 0..<5_000 {
            var bytes: [UInt8] = round % 4 == 0 ? Self.handshake : Self.batch
            for _ in 0...generator.below(3) {
                let place = Int(generator.below(UInt64(bytes.count - 4)))
                switch generator.below(4) {
                case 0: bytes.remove(at: place)
                case 1: bytes.insert(UInt8(generator.below(20)), at: place)
                case 2: bytes[place..<place + 4] = Self.word([-1, 0, 4, 5, 1 << 31, 1 << 31 - 1][round % 6])[...]
                default: bytes[place] = UInt8(generator.below(256))
                }
            }
            bytes[..<4] = Self.word(bytes.count)[...]
            if round % 16 == 1 { bytes = Self.compressed(bytes) }
            guard let command = try? decode(bytes).command.get() else { continue }
            accepted += 1
            try #require((try? BSONDocument(bytes: command.document.bytes)) != nil, "round \(round)")
        }
        #expect((100..<4_000).contains(accepted))
    }
}
