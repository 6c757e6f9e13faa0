import BSON
import SimKernel
import Testing

@testable import DataFiles

@Suite("Mutated data files")
struct MutationTests {
    private static let samples: [DataOptions.Format: String] = [
        .csv:
            "sep=;\nTitle\n_id;a.b;c;d\n1;\"1.234,5e-3\";14.03.2025 4:30:01.5 PM+01:00;=\"07\"\n2;−1 000;5 Mar 24;é\n",
        .json: #"[{"_id": 1, "a": {"b": "1,5"}, "c": {"$date": "2024-03-05T10:00:00Z"}, "d": ["\u00e9\""]}, {}]"#,
    ]

    private func mutants(of text: String) -> [[UInt8]] {
        var generator = Generator(seed: 1)
        func number(below count: Int) -> Int { Int(generator.int(in: 0...Int64(count - 1))) }
        let sample = Array(text.utf8)
        return (0..<1_000).map { _ in
            var bytes = sample
            for _ in 0...number(below: 2) where !bytes.isEmpty {
                let place = number(below: bytes.count)
                switch number(below: 5) {
                case 0: bytes[place] = UInt8(number(below: 256))
                case 1: bytes.remove(at: place)
                case 2: bytes.removeLast(place)
                case 3: bytes.insert(contentsOf: repeatElement(bytes[place], count: 20), at: place)
                default: bytes.insert(sample[number(below: sample.count)], at: place)
                }
            }
            return bytes
        }
    }

    @Test("give well-formed documents or a problem, and never trap", arguments: [DataOptions.Format.csv, .json])
    func mutations(_ format: DataOptions.Format) throws {
        var accepted = 0
        for (index, bytes) in mutants(of: Self.samples[format] ?? "").enumerated() {
            var options = DataOptions(format: format)
            let types = DataOptions.FieldType.allCases
            if index % 2 == 0 { options.types["a.b"] = types[index % types.count] }
            guard let data = try? FileContent.decoding(bytes).dataSet(options).get() else { continue }
            accepted += 1
            for document in data.documents { #expect(try BSONDocument(bytes: document.bytes).firstKey == "_id") }
        }
        #expect(accepted > 30)
    }

    private static let documents: [String] = [
        #"{"a":[0,-0,-0.0,10,3000000000,1.5e3,1E2,-2.25,9223372036854775808],"b":[true,false,null],"c":{},"d":[]}"#,
        #"{"a\n":"é\u00e9","b":{"$oid":"65f2a1b4c3d2e1f0a9b8c7d6"},"c":{"$date":"2024-03-05"},"d":{"$gt":1}}"#,
        #"{"a":{"$numberInt":"1"},"b":{"$date":{"$numberLong":"-5"}},"c":{ "$numberLong" : "7" }}"#,
    ]

    @Test("are refused, or give well-formed BSON that survives a round trip", arguments: documents)
    func json(_ document: String) throws {
        _ = try ExtendedJSON.parse(document)
        for bytes in [Array(document.utf8)] + mutants(of: document) {
            let text = String(decoding: bytes, as: UTF8.self)
            guard let parsed = (try? ExtendedJSON.parse(text))?.document else { continue }
            let rebuilt = BSONDocument(try BSONDocument(bytes: parsed.bytes).map { ($0.key, $0.value) })
            #expect(rebuilt == parsed, "\(text)")
            #expect(try ExtendedJSON.parse(ExtendedJSON.canonical(.document(parsed))).document == parsed, "\(text)")
        }
    }
}
