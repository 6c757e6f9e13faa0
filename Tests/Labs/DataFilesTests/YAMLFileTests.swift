import DataFiles
import Testing

@Suite struct YAMLFileTests {
    @Test(arguments: [
        ("A: !reset one", "The tag `!reset`"), ("A: !!binary aGk=", "The tag `!!binary`"),
        ("<<: defaults", "can only merge"), ("<<: [{ A: b }, c]", "can only merge"), (#"A: "a\/b""#, "escape"),
        ("%YAML 1.2\n---\nA: b", "YAML version"),
    ])
    func onlyOldEditionsAccept(text: String, message: String) throws {
        let problem = #expect(throws: DataProblem.self) { try YAMLFile.parse(text, as: .goYAML) }
        #expect(problem?.message.firstRange(of: message) != nil)
        #expect(problem?.line == 1)
        #expect(try YAMLFile.parse(text, as: .lenient) != nil)
    }

    static let values: [(text: String, value: String?, old: String?)] = [
        ("A: NULL", nil, "NULL"), ("A: !!str null", "null", nil), ("A: 'NULL'", "NULL", "NULL"),
        ("A: !override b", "b", "b"), (#"A: "1.2\\/b""#, #"1.2\/b"#, #"1.2\/b"#), (#"A: a\/b"#, #"a\/b"#, #"a\/b"#),
        ("<<: [{ A: b }, { A: c }]", "b", "b"), ("'<<': { A: b }", nil, "b"),
    ]

    @Test(arguments: values)
    func readsAValueAsComposeDoes(text: String, value: String?, old: String?) throws {
        #expect(try YAMLFile.parse(text, as: .goYAML)?["A"]?.text == value)
        #expect(try YAMLFile.parse(text, as: .lenient)?["A"]?.text == old)
    }

    @Test(arguments: ["1", "true", "NULL"])
    func aKeyMustBeAString(key: String) throws {
        #expect(throws: DataProblem.self) { try YAMLFile.parse("\(key): a", as: .goYAML) }
        #expect(try YAMLFile.parse("'\(key)': a", as: .goYAML)?[key]?.text == "a")
    }

    @Test func aColonBeforeABraceNeedsASpace() {
        let problem = #expect(throws: DataProblem.self) { try YAMLFile.parse("volumes: {data:}", as: .goYAML) }
        #expect(problem?.remedy == "Add a space after the colon")
    }
}
