/// Splits XML into tags and text, and checks that they nest. It reads no DTD and expands no declared entities.
struct XMLScanner {
    struct Attribute {
        let name: String
        /// The value with its character references decoded.
        let value: ArraySlice<UInt8>
    }

    enum Token {
        /// An empty element is a start and an end.
        case start(name: String, [Attribute])
        case end(name: String)
        case text(ArraySlice<UInt8>)
        /// The target of a processing instruction, such as `xml-stylesheet`.
        case instruction(String)
    }

    static let maxDepth = 100
    static let maxElements = 100_000
    static let maxAttributes = 200

    private let bytes: [UInt8]
    private var position = 0
    private var tokenStart = 0
    private var open: [String] = []
    private var elementCount = 0
    private var isInEmptyElement = false

    init(_ bytes: [UInt8]) {
        self.bytes = bytes
    }

    /// The line of the last token. Linear in the text before it.
    var line: Int { bytes[..<tokenStart].count { $0 == Byte.newline } + 1 }

    /// Nil after the root element; anything that follows it is ignored.
    mutating func next() throws(ImageProblem) -> Token? {
        if isInEmptyElement {
            isInEmptyElement = false
            return open.popLast().map(Token.end)
        }
        while elementCount == 0 || !open.isEmpty {
            tokenStart = position
            guard let tag = bytes[position...].offset(of: UInt8(ascii: "<")) else { throw .truncated }
            if tag > position {
                position = tag
                return .text(try decoded(bytes[tokenStart..<tag]))
            }
            if skip("</") { return try endTag() }
            if skip("<![CDATA[") { return .text(try checked(read(until: "]]>"))) }
            if skip("<?") {
                let target = try name()
                _ = try read(until: "?>")
                return .instruction(target)
            }
            if skip("<!--") {
                _ = try read(until: "-->")
            } else if skip("<!") {
                try skipDeclaration()
            } else {
                return try startTag()
            }
        }
        return nil
    }

    func malformed(_ detail: String) -> ImageProblem {
        guard position < bytes.count else { return .truncated }
        return .invalidSVG(reason: "has \(detail) on line \(line)", remedy: "Correct the file, or export it again")
    }

    private mutating func startTag() throws(ImageProblem) -> Token {
        position += 1
        let element = try name()
        // An HTML page is seldom well-formed, so this comes before any other error.
        if elementCount == 0, element != "svg", !element.hasSuffix(":svg") {
            let kinds = ["html": "an HTML page", "mxfile": "a draw.io diagram"]
            throw .otherFormat(kinds[element.lowercased()])
        }
        var attributes: [Attribute] = []
        while true {
            skipSpaces()
            isInEmptyElement = skip("/>")
            if isInEmptyElement || skip(">") { break }
            attributes.append(try attribute())
            try limit(attributes.count, Self.maxAttributes, "attributes in one element")
        }
        guard attributes.count < 2 || Set(attributes.map(\.name)).count == attributes.count else {
            throw malformed("a repeated attribute")
        }
        open.append(element)
        elementCount += 1
        try limit(open.count, Self.maxDepth, "levels of nested elements")
        try limit(elementCount, Self.maxElements, "elements")
        return .start(name: element, attributes)
    }

    private mutating func attribute() throws(ImageProblem) -> Attribute {
        let name = try name()
        skipSpaces()
        guard skip("=") else { throw malformed("an attribute without a value") }
        skipSpaces()
        if skip("\"") { return Attribute(name: name, value: try decoded(read(until: "\""))) }
        if skip("'") { return Attribute(name: name, value: try decoded(read(until: "'"))) }
        throw malformed("an attribute value without quotes")
    }

    private mutating func endTag() throws(ImageProblem) -> Token {
        let element = try name()
        skipSpaces()
        guard open.popLast() == element, skip(">") else { throw malformed("an end tag that does not match") }
        return .end(name: element)
    }

    /// Stops at the `[` of a DOCTYPE, so that the declarations in it are seen one by one.
    private mutating func skipDeclaration() throws(ImageProblem) {
        if skip("ENTITY") {
            throw .invalidSVG(
                reason: "declares an entity on line \(line), which is not supported",
                remedy: "Save it as plain SVG, or replace each entity with its text")
        }
        position = bytes[position...].firstIndex { $0 == UInt8(ascii: ">") || $0 == UInt8(ascii: "[") } ?? bytes.count
    }

    private mutating func name() throws(ImageProblem) -> String {
        let start = position
        while position < bytes.count, Self.isNameByte(bytes[position]) { position += 1 }
        guard position > start, bytes[start] > UInt8(ascii: ":") else { throw malformed("an invalid tag") }
        return String(decoding: bytes[start..<position], as: UTF8.self)
    }

    private static func isNameByte(_ byte: UInt8) -> Bool {
        let letter = byte | 0x20
        return (letter >= 0x61 && letter <= 0x7A) || (byte >= 0x2D && byte <= 0x3A && byte != Byte.slash)
            || byte == 0x5F || byte >= 0x80
    }

    private func decoded(_ text: ArraySlice<UInt8>) throws(ImageProblem) -> ArraySlice<UInt8> {
        guard let decoded = XMLText.decoded(try checked(text)) else {
            throw .invalidSVG(
                reason: "has an unknown entity or a bare `&` on line \(line)",
                remedy: "Write the character itself, and `&amp;` for an ampersand")
        }
        return decoded
    }

    private func checked(_ text: ArraySlice<UInt8>) throws(ImageProblem) -> ArraySlice<UInt8> {
        guard text.allSatisfy({ $0 >= 0x20 || XMLText.isSpace($0) }) else { throw malformed("a control character") }
        return text
    }

    private func limit(_ count: Int, _ maximum: Int, _ things: String) throws(ImageProblem) {
        guard count > maximum else { return }
        throw .invalidSVG(reason: "has more than \(maximum) \(things)", remedy: "Simplify it, or export it as PNG")
    }

    private mutating func skipSpaces() {
        while position < bytes.count, XMLText.isSpace(bytes[position]) { position += 1 }
    }

    private mutating func skip(_ text: StaticString) -> Bool {
        let count = text.utf8CodeUnitCount
        guard position + count <= bytes.count else { return false }
        for index in 0..<count where bytes[position + index] != text.utf8Start[index] { return false }
        position += count
        return true
    }

    /// The text before the next `end`, which is skipped too.
    private mutating func read(until end: StaticString) throws(ImageProblem) -> ArraySlice<UInt8> {
        let start = position
        while let found = bytes[position...].offset(of: end.utf8Start[0]) {
            position = found
            if skip(end) { return bytes[start..<found] }
            position += 1
        }
        throw .truncated
    }
}
