import BSON
import LabSandbox
import QueryLanguage
import SimKernel
import Testing

@Suite struct KeyComparisonTests {
    private static let documents: [BSONDocument] = {
        var random = Generator(seed: 1)
        return (0..<4_000).map { n in
            let user = random.int(in: 1...300)
            var document: BSONDocument = ["n": .integer(n), "left": .integer(-n), "user": .integer(user)]
            document.append("created", .date(Int64(n)))
            document.append("day", .integer(n / 200))
            document.append("minute", .integer(n / 4))
            document.append("tenant", .string("a long common prefix \(n % 5 < 2 ? 0 : user)"))
            document.append("country", .integer(user % 30))
            if n % 30 > 0 { document.append("email", .integer(user)) }
            return document
        }
    }()

    private func compare(
        _ key: String, on documents: [BSONDocument] = documents, query: String? = nil, size: String? = nil
    )
        throws -> KeyComparison
    {
        var options = KeyComparison.Options()
        options.keys = [try #require(try ExtendedJSON.parse(key).document)]
        if let query { options.queries = [try ExtendedJSON.parse(query)] }
        if let size { try options.setSize(size) }
        return try KeyComparison(of: documents, options)
    }

    @Test(arguments: [
        (#"{"n":1}"#, "monotonic", #"{"n":"hashed"}"#),
        (#"{"left":1,"user":1}"#, "monotonic", #"{"user":1,"left":1}"#),
        (#"{"day":"hashed"}"#, "fewValues bursts", #"{"created":"hashed"}"#),
        (#"{"day":"hashed","user":1}"#, "bursts", #"{"user":1,"day":"hashed"}"#),
        (#"{"minute":"hashed"}"#, "bursts", #"{"user":"hashed"}"#),
        (#"{"tenant":1}"#, "largeValue hotChunk", #"{"user":1}"#),
        (#"{"tenant":1,"n":1}"#, "hotChunk", #"{"tenant":1,"n":"hashed"}"#),
        (#"{"country":1}"#, "fewValues", #"{"country":1,"user":1}"#),
        (#"{"email":1}"#, "missingField", #"{"user":1}"#),
    ])
    func warnsOnlyOfThePlantedWeakness(key: String, warnings: String, neighbour: String) throws {
        #expect(try compare(key).keys[0].weaknesses.map(\.kind.rawValue).joined(separator: " ") == warnings)
        #expect(try compare(neighbour).keys[0].weaknesses.isEmpty)
    }

    @Test func windowsFindAHotSpotThatMovesInAnyOrderOfTheFile() throws {
        let shuffled = Self.documents.indices.map { Self.documents[$0 * 1_237 % 4_000] }
        #expect(try compare(#"{"day":"hashed"}"#, on: shuffled).keys[0].hottestChunk == 1)
    }

    @Test func insertsNeedAnOrderAndEnoughDocuments() throws {
        let undated = Self.documents.map { $0.setting("created", nil) }
        for (documents, note) in [(undated, "is unknown"), (Array(Self.documents[..<1_999]), "too few")] {
            let comparison = try compare(#"{"n":1}"#, on: documents)
            #expect(comparison.keys[0].hottestChunk == nil)
            #expect(comparison.notes.joined().contains(note))
        }
    }

    @Test func oneOddDateOnlyLeavesTheOrderUnknown() throws {
        let comparison = try compare(#"{"n":1}"#, on: [["created": "never"]] + Self.documents)
        #expect(comparison.order == nil)
        #expect(comparison.notes.joined().contains("mixed types"))
    }

    @Test func aQueryMayAskForAnAbsentField() throws {
        #expect(try compare(#"{"n":1}"#, query: #"{"n":1,"emails":null}"#).keys[0].queries[0].kind == .one)
    }

    /// A thin sample has one document of each minute, so the measured inserts are spread.
    @Test(arguments: [Int64(1), 1_000, 1_000_000], [(Int64(60), true), (3_600, true), (61, false)])
    func aHashedTimestampIsRuledOutIfItIsRounded(perSecond: Int64, step: (seconds: Int64, isRounded: Bool)) throws {
        let documents = Self.documents.enumerated().map { n, document in
            document.setting("t", .int64((1_735_689_600 + Int64(n) * step.seconds) * perSecond))
        }
        let comparison = try compare(#"{"t":"hashed"}"#, on: documents)
        let key = comparison.keys[0]
        #expect(key.verdict == (step.isRounded ? .ruledOut : .notRuledOut))
        #expect(!key.isHot)
        #expect(key.peakShare == (step.isRounded ? 1 : key.hottestChunk))
        #expect(comparison.commands(for: key).isEmpty == step.isRounded)
    }

    @Test(arguments: [(#"{"tenant":1}"#, false), (#"{"n":1}"#, false), (#"{"email":1}"#, true)])
    func onlyAKeyThatIsNotRuledOutHasCommands(key: String, hasCommands: Bool) throws {
        let comparison = try compare(key)
        #expect(comparison.commands(for: comparison.keys[0]).isEmpty != hasCommands)
    }

    @Test func extrapolatesOnlyFrequentValues() throws {
        #expect(try compare(#"{"tenant":1}"#, size: "500 GB").keys[0].largestBytes == 214_748_364_800)
        #expect(try compare(#"{"minute":1}"#, size: "500 GB").keys[0].largestBytes == nil)
    }

    @Test(arguments: [("500GB", true, false), ("140GB", false, true), ("1GB", false, false)])
    func rareValuesCanStillBeTooLarge(size: String, isLarge: Bool, isUnknown: Bool) throws {
        let key = try compare(#"{"minute":"hashed"}"#, size: size).keys[0]
        #expect(key.has(.largeValue) == isLarge)
        #expect(key.unchecked.contains { $0.kind == .splitting } == isUnknown)
    }

    @Test(arguments: [
        ("1GB", #"{"user":1,"n":1}"#, 1), ("900GB", #"{"user":1,"n":1}"#, 4), ("900GB", #"{"user":1}"#, 1),
    ])
    func aValueThatCanBeSplitSpreadsWithTheSize(size: String, key: String, shards: Int) throws {
        #expect(try compare(key, query: #"{"user":"$$doc.user"}"#, size: size).keys[0].queries[0].shards == shards)
    }

    @Test func theLargestTenantNeedsMoreChunks() throws {
        let pipeline = #"[{"$sort":{"n":1}},{"$match":{"tenant":"$$doc.tenant"}}]"#
        let routing = try compare(#"{"tenant":1,"n":1}"#, query: pipeline).keys[0].queries[0]
        #expect(routing.kind == .range)
        #expect(routing.typical == 1.0 / 90)
        #expect(abs(routing.mostFrequent - 0.4) < 0.02)
        #expect([routing.shards, routing.shardsForLargest] == [1, 4])
    }
}
