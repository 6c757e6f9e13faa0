import BSON
import Testing

@testable import DataFiles

@Suite("CSV files as spreadsheets save them")
struct CSVLayoutTests {
    private static let plain = "id,city,kg\n1,Köln,2.5\n2,\"A, \"\"B\"\"\nC\",10\n"
    private static let documents = "id=1 city='Köln' kg=2.5 | id=2 city='A, \"B\"\nC' kg=10.0"
    private static let german = "id;city;kg\n1;Köln;2,5\n2;\"A, \"\"B\"\"\nC\";10\n"

    @Test("Encoding and line endings change neither the documents nor the hash")
    func encodings() throws {
        let utf16: [UInt16] = Array(Self.plain.utf16)
        let littleEndian: [UInt8] = utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }
        let bigEndian: [UInt8] = utf16.flatMap { [UInt8($0 >> 8), UInt8($0 & 0xFF)] }
        let texts: [String] = ["\u{FEFF}" + Self.plain] + ["\r\n", "\r"].map { Self.plain.replacing("\n", with: $0) }
        var files: [[UInt8]] = texts.map { Array($0.utf8) }
        files += [[0xFF, 0xFE] + littleEndian, [0xFE, 0xFF] + bigEndian]
        let hash = try FileContent.decoding(Array(Self.plain.utf8)).hash
        for file in files {
            #expect(read(file) == Self.documents)
            #expect(try FileContent.decoding(file).hash == hash)
        }
        #expect(read(littleEndian).contains("encoded as UTF-8"))
        for file in files + [littleEndian, bigEndian, utf16.map { UInt8($0) }] {
            #expect(try FileContent.decoding(TextDecoding.convertingLegacy(file)).hash == hash)
        }
        #expect(read(TextDecoding.convertingLegacy(Array("a\n".utf8) + [0x80, 0x93, 0x8F])) == "a='€“\u{8F}'")
    }

    private static let layouts: [String] = [
        german, "sep=;\n" + german, "Parcels, March\n" + german, "Parcels;;\n;;\n" + german + ";;\n;;\n\n",
        "Parcels\nExported:,2025-03-14\n" + plain, "# note\n\n" + plain + "id,city,kg",
        german.replacing(";", with: "\t"), german.replacing(";", with: "|"),
        ",,,,\n,id,city,kg,\n, 1 , Köln ,\"2.5\" ,\n,,,,\n,2,\"A, \"\"B\"\"\nC\",10,",
    ]

    @Test(arguments: layouts)
    func readsTheSameDocumentsFromEveryLayout(_ text: String) {
        #expect(read(text) == Self.documents)
    }

    private static let shapes: [(String, String)] = [
        ("to.city,n,to.zip\nBonn,1,\n,2,\n", "to={city='Bonn'} n=1 | n=2"),
        ("\"\",\"town\"\n\"1\",\"Lund\"\n", "row=1 town='Lund'"), (",row,b\n0,x,y\n", "_row=0 row='x' b='y'"),
        ("No.,Avg. price,to.St.\n1,2,x\n", "No=1 Avg price=2 to={St='x'}"),
        ("town,2024\nLund,94000\n", "town='Lund' 2024=94000"), ("town,1/22/20\nLund,4\n", "town='Lund' 1/22/20=4"),
        (",2023,2024\nLund,1,2\nKiel,3,4\n", "row='Lund' 2023=1 2024=2 | row='Kiel' 2023=3 2024=4"),
        ("n,_id\n5,a\n", "_id='a' n=5"),
        ("price\n1,5\n2,25\n", "price=1.5 | price=2.25"),
        ("name\nA\nB, C\nD\nE; F\nG\n", "name='A' | name='B, C' | name='D' | name='E; F' | name='G'"),
        ("a,tags\nx,p;q;r\ny,s;t;u\n", "a='x' tags='p;q;r' | a='y' tags='s;t;u'"),
        ("a,b\n\" x \",\" 1 \"\n", "a=' x ' b=1"),
        ("a,b,c\nx\ny\n", "a='x' | a='y'"),
    ]

    @Test(arguments: shapes)
    func shape(_ text: String, _ documents: String) {
        #expect(read(text) == documents)
    }

    private static let problems: [(String, String)] = [
        ("", "1: The file has no data"), ("a,b\n", "1: The file has no data"),
        ("Bonn,1\nKiel,2\n", "1: This row has numbers or dates where column names are expected"),
        ("a,b\nx,y\nx,y,z\n", "3: `z` is in column 3, which has no name on line 1"),
        ("a,b\np,q,r\nx,y,z\n", "2: `r` is in column 3, which has no name on line 1"),
        ("Bonn,2023\nKiel,2024\n", "1: This row has numbers or dates"), ("2024,1999\n5,6\n", "1: This row has numbers"),
        ("a,,c\n1,2,3\n", "2: `2` is in column 2, which has no name on line 1"),
        ("a,a\n1,2\n", "1: `a` is the name of two columns"),
        ("a.b,a\n1,2\n", "1: `a` is both a column and a nested document"),
        ("..,b\n1,2\n", "1: `..` is not a valid column name"),
        ("a,b\n1,\"x\n2,y\n", "2: A quote in this row is not closed"),
        ("a,b\n1,\"x\n2,\"y\"\n", "2: A quote in this row is not closed"),
        ("_id,b\n1,\"x\ny\"\n1,z\n", "4: The `_id` `1` is already used on line 2"),
        ("a,b\nx,1\ny,2\nz\n", "4: This row has 1 cell, but the header has 2"),
        ("a,b\nx,1\nTotal,1\n", "3: This row looks like a total"),
        ("PK\u{3}\u{4}", "Save the sheet as CSV"), ("<html>", "This is a web page"), ("abcd\0", "not a text file"),
        (
            "sep=,\na" + String(repeating: ",", count: 2_000) + "b\n",
            "2: This row exceeds the limit of 2000 columns"
        ),
        ("a,b\n1,2\n3,4\n5,\u{1B}[2J\n", "because of ` [2J`"),
    ]

    @Test(arguments: problems)
    func problem(_ text: String, _ message: String) {
        #expect(read(text).contains(message))
    }

    /// Ayşe in Windows-1254, Wąs in Windows-1250, Köln in Windows-1252, Москва in Windows-1251, Maä in Mac OS Roman,
    /// and a file that is partly in UTF-8.
    private static let otherEncodings: [[UInt8]] = [
        [0x41, 0x79, 0xFE, 0x65], [0x57, 0xB9, 0x73], [0x4B, 0xF6, 0x6C, 0x6E], [0xCC, 0xEE, 0xF1, 0xEA, 0xE2, 0xE0],
        [0x4D, 0x61, 0x8A], [0xC3, 0xA4, 0x20, 0xE4],
    ]

    @Test("Text in another encoding is rejected instead of garbled", arguments: otherEncodings)
    func otherEncoding(_ word: [UInt8]) {
        let file: [UInt8] = Array("id;name\r\n1;Ann\r\n2;".utf8) + word + Array("\r\n".utf8)
        #expect(read(file) == "3: The file is not encoded as UTF-8. \(TextDecoding.remedy)")
    }

    @Test("Excel's \"CSV UTF-8\" and \"Unicode Text\" keep Turkish and Polish names, below a title and with dates")
    func unicodeExports() {
        let text = "\u{FEFF}Liste;\r\n;\r\nname;born\r\nAyşe;24.03.2001\r\nŁukasz Wąs;01.12.2000\r\n"
        let unicodeText: [UInt8] = text.replacing(";", with: "\t").utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }
        let expected = "name='Ayşe' born=2001-03-24T00:00:00Z | name='Łukasz Wąs' born=2000-12-01T00:00:00Z"
        #expect(read(text) == expected)
        #expect(read(unicodeText) == expected)
    }

    @Test("`header` and `separator` override what is detected")
    func overrides() {
        #expect(read("x,y\nregion,2024\nNorth,1\n", .csv) { $0.header = 2 } == "region='North' 2024=1")
        #expect(read("a;b\nx;y\n", .csv) { $0.separator = .comma } == "a;b='x;y'")
    }

    @Test("Generated ids depend only on the position and the series")
    func generatedIDs() throws {
        var options = DataOptions(format: .csv)
        options.idSeries = 1
        let documents = try DataSet.reading(Array("a\nx\ny".utf8), options).get().documents
        let ids: [BSONValue?] = ["677485800000000001000001", "677485800000000001000002"].map {
            ObjectID(hex: $0).map(BSONValue.objectID)
        }
        #expect(documents.map(\.firstValue) == ids)
    }
}
