import CloudPlatform
import ElasticModel
import Wording

/// A chip for each rebalancing strategy, and a button that adds a node.
///
/// Only the strategy that `rebalancer.run()` uses looks selected. One that is being planned or run has a dashed outline.
struct StrategyChips {
    let store: StoreSnapshot
    let ring: RingSnapshot

    func draw(on canvas: Canvas) {
        let menus = RingMenus(store)
        let row: Rect = canvas.pick(Rect(326, 273, 394, 26), narrow: Rect(0, 208, 352, 24))
        var x = row.x
        for strategy in StoreSnapshot.strategies {
            let isDefault: Bool = strategy == store.strategy
            let isShown: Bool = strategy == ring.moves?.strategy
            let name = plainWords(strategy)
            let words: String = isDefault ? canvas.pick("default: ", narrow: "\u{2713} ") + name : name
            let box = Rect(x, row.y, TextStyle.small.width(of: words) + canvas.pick(14, narrow: 10), row.height)
            let label = isDefault ? "\(name), the default strategy" : name
            canvas.part(strategy, label: label, commands: menus.strategy(strategy)) {
                canvas.rect(
                    box, isDefault ? .tinted : isShown ? .dashed : .outline,
                    isDefault ? .accent : isShown ? .text : .rule,
                    radius: row.height / 2)
                canvas.text(
                    words, at: box.centre, .small, isDefault ? .accent : isShown ? .text : .dim, anchor: .middle,
                    maxWidth: box.width)
            }
            x = box.maxX + canvas.pick(5, narrow: 4)
        }
        canvas.part("add", label: "Add a node", commands: menus.add(nil)) {
            canvas.roundButton(at: row.right.moved(-13, 0), isPlus: true)
        }
    }
}
