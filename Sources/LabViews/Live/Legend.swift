/// The colours of a live picture and what they mean.
enum Legend {
    static func markup(_ entries: [(style: String, text: String)]) -> Markup {
        """
        <ul class="legend" role="list">\(entries.map(entry))</ul>
        """
    }

    private static func entry(style: String, text: String) -> Markup {
        """
        <li>
          <svg viewBox="0 0 10 10" aria-hidden="true"><rect width="10" height="10" class="\(style)"></rect></svg>
          \(text)
        </li>
        """
    }
}
