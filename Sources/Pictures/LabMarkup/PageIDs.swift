/// The heading and footnote ids already used on one page.
package final class PageIDs {
    /// For each id, the last number that was appended to it.
    private var taken: [String: Int] = [:]

    /// How often a text has asked the page for an id, a footnote, an image or a link.
    var lookups = 0

    package init() {}

    /// The id itself the first time, then `id-1`, `id-2` and so on.
    func unique(_ id: String) -> String {
        lookups += 1
        var candidate = id
        while taken[candidate] != nil {
            taken[id, default: 0] += 1
            candidate = "\(id)-\(taken[id, default: 0])"
        }
        taken[candidate] = 0
        return candidate
    }
}
