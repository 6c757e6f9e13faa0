import Testing

@testable import SQLDatabase

struct ParsedStatementTests {
    @Test func placeholdersAreNumberedWithinEachStatement() {
        let statements = ParsedStatement.all(in: "SELECT ?, ?; SELECT ?, ?1, :a, :a;\n", dialect: .postgres)
        #expect(statements.map(\.text) == ["SELECT $1, $2", " SELECT $1, $2, $3, $3"])
        #expect(statements.last?.placeholders == [.position(2), .position(0), .name("a")])
    }

    @Test func quotedTextAndCastsStayAsTheyAre() {
        let sql = "SELECT 'it''s ?; :a', 1::text"
        #expect(ParsedStatement.all(in: sql, dialect: .sqlite).map(\.text) == [sql])
    }

    @Test func aNullCharacterDoesNotEndAText() {
        #expect("a\0b".sqlValue == .text("a\u{FFFD}b"))
    }
}
