import HTTPTypes
import Hummingbird
import LabViews
import SimKernel

/// A lab's page without the parts that the browser already has. partial.js puts them back.
///
/// A part is named by the hash of its markup, so the server remembers nothing about a browser. `X-Parts` lists the parts
/// of the previous reply in a request, and those of this reply in the response.
final class PartialReply {
    static let header = HTTPField.Name("X-Parts")!
    /// Stands for the page's version in its forms, which would otherwise change with every input.
    static let version: Markup = "<!--version-->"

    private static let minPartBytes = 200
    /// Keeps the header within the default limits of proxies.
    private static let maxParts = 64

    private let known: Set<Substring>
    private var names: [String] = []

    init(known header: String) {
        known = Set(header.utf8.split(separator: UInt8(ascii: " "), maxSplits: Self.maxParts).map(Substring.init))
    }

    var headerValue: String { names.joined(separator: " ") }

    /// Parts must not be nested.
    func part(_ markup: Markup) -> Markup {
        guard markup.utf8.count >= Self.minPartBytes, names.count < Self.maxParts else { return markup }
        var hash = TraceHash()
        hash.combine(bytes: markup.utf8)
        let name = String(hash.value, radix: 36)
        names.append(name)
        return "<!--part \(name)-->\(if: !known.contains(name[...]), markup)<!--end-->"
    }
}
