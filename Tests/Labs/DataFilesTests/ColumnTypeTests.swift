import Testing

@testable import DataFiles

@Suite("The types of columns")
struct ColumnTypeTests {
    /// Reads a column `v` whose cells are separated by `|`.
    private func column(_ cells: String, _ configure: Configure = { _ in }) -> String {
        read("sep=\t\nv\n" + cells.replacing("|", with: "\n"), .csv, configure).replacing("v=", with: "")
            .replacing(" | ", with: "|")
    }

    private static let detected: [(String, String)] = [
        ("1|-2|0", "1|-2|0"), ("1|3000000000", "1L|3000000000L"), ("1|2.5|.5|−4", "1.0|2.5|0.5|-4.0"),
        ("1.234|2.5", "1.234|2.5"), ("1.234|2,5", "1234.0|2.5"), ("1,234|1,234,567", "1234|1234567"),
        ("0.123", "0.123"), ("1|(2)|3-", "1|-2|-3"), ("(1)|(2)", "'(1)'|'(2)'"), ("1234.567", "1234.567"),
        ("1.234,5|1\u{202F}234,5", "1234.5|1234.5"),
        ("1'234.5|12,34,567.5", "1234.5|1234567.5"), ("1 234|5", "1234|5"), ("1.5E+10|1e-05", "15000000000.0|1e-05"),
        ("0.30000000000000004", "0.30000000000000004"),
        ("01067|53111", "'01067'|'53111'"), ("1234567890123456|1", "'1234567890123456'|'1'"),
        ("+4930123", "'+4930123'"),
        ("12E3", "'12E3'"), ("=\"42\"", "'42'"), ("555 123 456", "'555 123 456'"), ("12%|$5", "'12%'|'$5'"),
        ("192.168.100.200", "'192.168.100.200'"), ("1.2.24|2024.1.2", "'1.2.24'|'2024.1.2'"), ("x|y|1", "'x'|'y'|'1'"),
        ("true|FALSE|WAHR", "true|false|true"), ("yes|no", "'yes'|'no'"),
        ("ObjectId(65f2a1b4c3d2e1f0a9b8c7d6)", "#65f2a1b4c3d2e1f0a9b8c7d6"),
        ("2024-02-29|2024/3/5", "2024-02-29T00:00:00Z|2024-03-05T00:00:00Z"),
        ("2024-03-05T10:00:01.25+01:30", "2024-03-05T08:30:01.250Z"), ("01.02.2024 9:05", "2024-02-01T09:05:00Z"),
        ("01/02/2024|25/02/2024", "2024-02-01T00:00:00Z|2024-02-25T00:00:00Z"),
        ("1/2/2024 12:30 AM|2/25/2024 4:30 PM", "2024-01-02T00:30:00Z|2024-02-25T16:30:00Z"),
        ("5-Mar-99|March 5, 2024", "1999-03-05T00:00:00Z|2024-03-05T00:00:00Z"), ("2023-02-29", "'2023-02-29'"),
    ]

    @Test(arguments: detected)
    func detection(_ cells: String, _ values: String) {
        #expect(column(cells) == values)
    }

    private static let declared: [(DataOptions.FieldType, String, String)] = [
        (.string, "1.234|true", "'1.234'|'true'"), (.int, "007|42.0", "7|42"), (.double, "1", "1.0"),
        (.long, "9223372036854775807", "9223372036854775807L"), (.decimal, "-1.234,50", "-1234.50m"),
        (.decimal, "2.50-", "-2.50m"), (.bool, "1|No", "true|false"), (.json, "[1, 2]", "[1,2]"),
        (.objectId, "65f2a1b4c3d2e1f0a9b8c7d6", "#65f2a1b4c3d2e1f0a9b8c7d6"),
        (.int, "1|2.5", "4: `2.5` in `v` is not an int"), (.int, "3000000000", "3: `3000000000` in `v` is not an int"),
        (.long, "9223372036854775808", "3: `9223372036854775808` in `v` is not a long"),
        (.double, "1e999", "3: `1e999` in `v` is not a number"), (.date, "45000", "3: `45000` in `v` is not a date"),
    ]

    @Test(arguments: declared)
    func declaration(_ type: DataOptions.FieldType, _ cells: String, _ values: String) {
        let result = column(cells) { $0.types["v"] = type }
        #expect(result == values || result.hasPrefix(values + ". Write"))
    }

    @Test("An ambiguous value is rejected unless a key resolves it")
    func ambiguity() {
        #expect(
            column("7|1.234")
                == "4: `1.234` in `v` is ambiguous: the point may be a decimal mark or separate thousands. Add `decimal: point` to the file's entry in `data` for a fraction, or `decimal: comma` for thousands"
        )
        #expect(column("7|1.234") { $0.decimal = .point } == "7.0|1.234")
        #expect(column("7|1.234") { $0.decimal = .comma } == "7|1234")
        #expect(column("01/02/2024").hasPrefix("3: `01/02/2024` in `v` is ambiguous: the day or the month"))
        #expect(column("01/02/2024") { $0.dates = .monthFirst } == "2024-01-02T00:00:00Z")
        #expect(column("25/02/24").hasPrefix("3: `25/02/24` in `v` is ambiguous: its year"))
        #expect(column("1/2/21|1/28/21") == "2021-01-02T00:00:00Z|2021-01-28T00:00:00Z")
        #expect(column("25/02/24|01/02/99") == "2024-02-25T00:00:00Z|1999-02-01T00:00:00Z")
        #expect(column("1/2/21").contains("the day or the month may come first"))
        #expect(column("25/02/24") { $0.dates = .dayFirst } == "2024-02-25T00:00:00Z")
        #expect(column("25/02/2024") { $0.dates = .monthFirst }.contains("is not a month-first date"))
        #expect(column("1,5|2.5").hasPrefix("4: `2.5` in `v` has a different decimal mark than `1,5` on line 3"))
        #expect(column("13/1/2024|1/13/2024").hasPrefix("4: `1/13/2024` in `v` has a different order"))
    }

    @Test("Other columns determine a convention, unless they could be misleading")
    func otherColumns() {
        #expect(read("a;b\n1.234;2,5") == "a=1234 b=2.5")
        #expect(read("a,b\n1.234,2.5") == "a=1.234 b=2.5")
        #expect(read("a;b\n1.234;2.5").contains("ambiguous"))
        #expect(
            read("a,b,c\n1/2/2024,1/13/2024,01.02.2024")
                == "a=2024-01-02T00:00:00Z b=2024-01-13T00:00:00Z c=2024-02-01T00:00:00Z")
    }

    @Test("The notations of MongoDB's tools stay text in the file of a lab")
    func exportNotations() {
        #expect(read("a,b[0],c\n65a0000000000000000000ff,x,[1]") == "a='65a0000000000000000000ff' b[0]='x' c='[1]'")
    }

    @Test("A few other values keep a column as text, with a warning")
    func mixed() {
        #expect(column("1|n/a|2").hasPrefix("'1'|'n/a'|'2'|4: `v` has numbers, but is loaded as text because of `n/a`"))
        #expect(column("1|n/a|2") { $0.missing = ["n/a"] } == "1||2")
        #expect(column("1") { $0.types["w"] = .int } == "2: `types` names `w`, which is not a column. Use `v`")
    }
}
