/// A block of CommonMark with its lines in the file.
struct MarkdownBlock: Sendable, Hashable {
    enum Kind: Sendable, Hashable {
        case heading(level: Int, text: String)
        case fence
        case list([ListItem])
        /// HTML that starts a line and is not a comment.
        case html
        case comment
        case other
    }

    /// An item of a top-level list.
    struct ListItem: Sendable, Hashable {
        let firstLine: Int
        let lastLine: Int
        /// The column in bytes at which its text begins, from 1.
        let textColumn: Int
        /// The number of the item that follows it in an ordered list.
        let nextNumber: Int?
    }

    var kind: Kind
    let firstLine: Int
    var lastLine: Int
    /// False for a block inside a list or a quotation.
    let isTopLevel: Bool
    /// The item of a top-level list that directly contains the block.
    var item: ListItem?
    /// The line of the `<details>` around the block.
    var detailsLine: Int?
}

extension [MarkdownBlock] {
    /// The texts of the headings.
    var headings: [String] {
        compactMap { if case .heading(_, let text) = $0.kind { text } else { nil } }
    }
}
