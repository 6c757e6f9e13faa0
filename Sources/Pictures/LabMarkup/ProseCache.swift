package import LabViews
import Synchronization

/// Rendered texts, which pages with the same variables and part names can share.
package final class ProseCache: Sendable {
    package enum Text: Hashable, Sendable {
        case blocks(String)
        case inline(String)
        case title(String)
        /// Markup that the caller identifies by its position in the step.
        case piece(card: Int, index: Int)
    }

    fileprivate struct Key: Hashable {
        let text: Text
        let language: String?
        let allowsLinks: Bool
    }

    private static let maxBytes = 64 << 10
    /// An estimate for an entry without its markup.
    private static let entryBytes = 256

    private let state = Mutex((entries: [Key: Markup](), bytes: 0))

    package init() {}

    fileprivate func markup(for key: Key) -> Markup? { state.withLock { $0.entries[key] } }

    fileprivate func insert(_ markup: Markup, for key: Key) {
        state.withLock { state in
            let bytes = state.bytes + markup.utf8.count + Self.entryBytes
            guard bytes <= Self.maxBytes else { return }
            state.entries[key] = markup
            state.bytes = bytes
        }
    }
}

extension ProseMarkup {
    /// Renders a text once, unless it has a heading, footnote, image or link to a lab: those depend on the page.
    package func cached(_ text: ProseCache.Text, _ render: () -> Markup) -> Markup {
        guard let cache else { return render() }
        let key = ProseCache.Key(text: text, language: language, allowsLinks: allowsLinks)
        if let known = cache.markup(for: key) { return known }
        let lookups = ids.lookups
        let markup = render()
        if ids.lookups == lookups { cache.insert(markup, for: key) }
        return markup
    }
}
