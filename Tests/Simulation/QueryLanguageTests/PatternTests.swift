import Testing

@testable import QueryLanguage

@Suite struct DocumentsPatternTests {
    static let matches: [(String, String, String, Bool)] = [
        ("abc", "", "xabcx", true), ("^abc$", "", "abcd", false), ("a.c", "", "a\nc", false),
        ("a.c", "s", "a\nc", true),
        ("^b", "m", "a\nb", true), ("^b", "", "a\nb", false), ("ABC", "i", "xabc", true), ("a b # c", "x", "ab", true),
        ("(ab|cd)+e", "", "abcde", true), ("a{2,3}b", "", "ab", false), ("a{2,3}b", "", "aab", true),
        ("[^0-9]+$", "", "12x", true), ("\\d{4}-\\d\\d", "", "on 2026-01", true), ("\\bcat\\b", "", "concat", false),
        ("\\bcat\\b", "", "a cat.", true), ("[[:alpha:]]\\.", "", "a.", true), ("(?i)X(?-i)y", "", "xY", false),
        ("(?i:x)y", "", "Xy", true), ("é", "", "café", true), ("É", "i", "café", true), ("x*", "", "", true),
        ("a$", "", "a\n", true), ("\\Qa.b\\E", "", "a.b", true), ("\\Qa.b\\E", "", "axb", false),
        ("[]a]", "", "]", true), (#"^\p{Katakana}+$"#, "", "コーヒー", true), (#"\p{sc=Kana}"#, "", "ー", false),
        (#"^\H\V$"#, "", "ab", true), (#"a\040b"#, "", "a b", true), (#"^[\101-\132]+$"#, "", "ABC", true),
        (#"^\d {3}$"#, "x", "123", true), (#"^\Qab\E+$"#, "", "abb", true), ("^$", "m", "one line\n", false),
        ("[[:^alpha:]]", "", "ab", false), (#"(*UCP)^\w\b"#, "", "é", true), (#"(*UCP)[^\W\d]"#, "", "٣-", false),
    ]

    @Test(arguments: matches)
    func matchesAsPCRE(_ pattern: String, _ options: String, _ text: String, _ expected: Bool) throws {
        #expect(try Pattern(pattern, options: options).matches(text) == expected)
    }

    @Test(arguments: [
        "(a", "a)", "*a", "[a", "(?=a", "(?<=a+)b", "\\p{Nope}", "\\p{L", "\\p", "(a)\\1", "a{5,2}", "(?>a)", "\\",
        #"[\w-.]"#, #"\y"#, "a{2}{2}", #"\R"#, "(?<a>)(?<a>)", #"[^\W\pL]"#, "a{1001}",
    ])
    func rejectsUnsupportedPatterns(_ pattern: String) {
        #expect(code { _ = try Pattern(pattern) } == 51091)
    }

    /// A backtracking matcher would try 2^60 ways here.
    @Test func takesLinearTimeOnHostilePatterns() throws {
        let text = String(repeating: "a", count: 60) + "b"
        #expect(try !Pattern("^(a+)+$").matches(text))
        #expect(try !Pattern("^(a|aa)+$").matches(text))
        #expect(try !Pattern("(?=(?!(a+)+c)(a+)+$)").matches(text))
    }

    @Test(arguments: [
        "(?:(?:(?:(?:){1000}){1000}){1000}){1000}",
        String(repeating: "(?:", count: 90) + "a" + String(repeating: ")*", count: 90),
    ])
    func limitsTheWorkOfCompiling(_ pattern: String) {
        #expect(code { _ = try Pattern(pattern) } == 51091)
    }

    @Test func anEmptyPassEndsALoop() throws {
        let search = PatternSearch(try Pattern("(a*)+"), in: "aab".scalarValues)
        #expect(search.captures(of: 0..<2) == [2..<2])
        #expect(try PatternSearch(Pattern("(|a)*"), in: "aa".scalarValues).firstMatch() == 0..<0)
    }

    @Test func limitsLookarounds() throws {
        #expect(try Pattern(String(repeating: "(?=a)", count: 32)).matches("a"))
        #expect(code { _ = try Pattern(String(repeating: "(?=a)", count: 33)) } == 51091)
        #expect(code { _ = try Pattern(String(repeating: "(?=a{1000})", count: 20)) } == 51091)
    }

    @Test func allowsALookbehindOfAnyLengthInJavaScript() throws {
        let search = PatternSearch(try Pattern("(?<=(a+))b", dialect: .javaScript), in: "bxaab".scalarValues)
        #expect(search.firstMatch() == 4..<5)
        #expect(search.captures(of: 4..<5) == [2..<4])
    }

    @Test func findsATextThatRepeatsItself() {
        let search = TextSearch(Array("aab".utf8))
        #expect(search.firstMatchOffset(in: Array("aaaab".utf8)) == 2)
        #expect(search.firstMatchOffset(in: Array("aabaab".utf8), from: 1) == 3)
        #expect(search.firstMatchOffset(in: Array("aabaab".utf8), from: 1, to: 5) == nil)
        #expect(search.firstMatchOffset(in: Array("aaaa".utf8)) == nil)
        #expect(TextSearch([]).firstMatchOffset(in: [1], from: 1) == 1)
    }

    @Test(arguments: ["", "abc", "é\u{7FF}\u{800}\u{FFFF}😀", "\u{10FFFF}a"])
    func textsAndScalarsAreTheSame(_ text: String) {
        #expect(text.scalarValues == text.unicodeScalars.map(\.value))
        #expect(String(scalars: text.scalarValues[...]) == text)
    }

    @Test func prefersTheLeftmostAsPCREDoes() throws {
        let text = Array("xaaay".unicodeScalars.map(\.value))
        #expect(try PatternSearch(Pattern("a+"), in: text).firstMatch() == 1..<4)
        #expect(try PatternSearch(Pattern("a+?"), in: text).firstMatch() == 1..<2)
        #expect(try PatternSearch(Pattern("a|aa"), in: text).firstMatch() == 1..<2)
        #expect(try PatternSearch(Pattern("a"), in: text).firstMatch(from: 2) == 2..<3)
    }
}
