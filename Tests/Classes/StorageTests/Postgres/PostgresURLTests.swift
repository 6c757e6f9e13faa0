import SQLDatabase
import Storage
import Testing

@Suite("A password is never printed")
struct PostgresURLTests {
    @Test(arguments: [
        "postgres://ann:SECRET@db:5432/labs", "postgres://ann:SEC%40RET@db:5432/labs",
        "postgres://ann@db:5432/labs?password=SECRET&sslmode=require",
    ])
    func wellFormed(text: String) throws {
        let url = try #require(PostgresURL(text))
        var dumped = ""
        dump(url, to: &dumped)
        #expect("\(url)" == "postgres://ann@db:5432/labs")
        #expect(!dumped.contains("SEC") && !String(reflecting: [url]).contains("SEC"))
    }

    /// Each is refused before libpq connects.
    @Test(arguments: [
        "ann:SEC@RET@127.0.0.1/labs", "ann:SEC/RET@127.0.0.1/labs", "ann:SEC?RET@127.0.0.1/labs", "ann:SECRET",
        "ann:SEC%RET@127.0.0.1/labs", "ann:SECRET@[::1/labs", "127.0.0.1?password=SEC@RET",
        "127.0.0.1/labs?password=SEC&RET", "127.0.0.1/labs?password=SEC&RET=1", "127.0.0.1/labs&password=SECRET",
    ])
    func malformed(rest: String) throws {
        let url = try #require(PostgresURL("postgres://" + rest))
        let message = #expect(throws: StoreError.self) { try DataStore(postgres: url) }?.description ?? ""
        #expect(message.contains("the URL is malformed") && !message.contains("SEC") && !message.contains("RET"))
    }
}
