import BSON
import SimKernel

/// An export to try shard keys on: the invoices of 200 tenants, one of which has 40 % of them.
package enum SampleInvoices {
    package static let name: String = "invoices.json"
    package static let question: KeyQuestion = KeyQuestion(
        queries: [
            #"db.invoices.find({ tenant: "$$doc.tenant", open: true }).sort({ created: -1 }).limit(20)"#,
            #"{ number: "$$doc.number" }"#,
        ], order: "created",
        size: "500 GB")

    /// JSON Lines, with an invoice every four minutes from the start of 2025.
    package static func bytes(count: Int, seed: UInt64 = 1) -> [UInt8] {
        var generator = Generator(seed: seed)
        var text = ""
        for index in 0..<count {
            let tenant = generator.int(in: 1...5) <= 2 ? "acme" : "shop-\(generator.int(in: 101...299))"
            let time = CalendarTime.text(milliseconds: 1_735_689_600_000 + 240_000 * Int64(index)) ?? ""
            text += #"{"number":\#(100_001 + index),"tenant":"\#(tenant)","created":{"$date":"\#(time)"},"#
            text += #""day":{"$date":"\#(time.prefix(10))T00:00:00Z"},"total":\#(generator.int(in: 5...900)).5,"#
            text += #""open":\#(generator.int(in: 1...5) == 1)}"# + "\n"
        }
        return Array(text.utf8)
    }
}
