/// What lint needs to know about a text.
struct ProseNotes {
    var references: [ProseReference] = []

    init(_ text: LabText) {
        let bytes = Array(text.markdown.utf8)
        var cursor = 0
        CommonMark.parse(bytes) { document in
            document.walk { node in
                guard node.kind == .image, let offset = bytes.offset(of: Array("![".utf8), from: cursor) else { return }
                cursor = offset + 2
                var words = ""
                node.walk { words += $0.literal }
                references.append(
                    ProseReference(isImage: true, destination: node.destination, text: words, offset: offset))
            }
        }
    }
}
