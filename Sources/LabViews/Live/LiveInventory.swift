/// An inventory on a live page: a row for each machine, with its state as text and as a symbol, and a bar if it can be full
/// or busy.
enum LiveInventory {
    private static let maxItems = 24

    static func markup(_ inventory: Inventory) -> Markup { "\(inventory.groups.map(group))" }

    private static func group(_ group: Inventory.Group) -> Markup {
        let omitted = group.items.count - maxItems
        return """
            <figure class="inventory">
              <figcaption>\(group.title)</figcaption>
              <ul role="list">\(group.items.prefix(maxItems).map(row))</ul>
              \(if: omitted > 0, "<p class=\"dim\">and \(omitted) more</p>")
            </figure>
            """
    }

    private static func row(_ item: Inventory.Item) -> Markup {
        """
        <li class="\(item.state.rawValue)">
          <b>\(item.name)</b> \(item.facts.joined(separator: ", "))
          \(item.share.map(bar))
        </li>
        """
    }

    private static func bar(_ share: Double) -> Markup {
        """
        <svg viewBox="0 0 100 6" preserveAspectRatio="none" aria-hidden="true">
          <rect class="track" width="100" height="6"></rect>
          <rect class="block c-blue" width="\(px: share * 100)" height="6"></rect>
        </svg>
        """
    }
}
