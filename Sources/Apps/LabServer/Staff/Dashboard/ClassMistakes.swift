import Classroom
import LabEngine
import LabFormat
import LabMarkup
import LabViews
import Storage
import Wording

/// How many learners made each mistake. All words are the lab's, so nothing that a learner typed is shown.
struct ClassMistakes {
    private struct Item: Hashable {
        /// The position in the lab as it is now.
        let step: Int
        let mistake: Mistake
    }

    private static let maxOnCard: Int = 3

    private let board: LabBoard
    private let address: DashboardAddress
    /// The most frequent first, and predictions last.
    private let counts: [(item: Item, learners: Int)]
    /// A learner's work with each mistake.
    private var examples: [Item: ReviewAddress] = [:]

    init(board: LabBoard, address: DashboardAddress) {
        self.board = board
        self.address = address
        var people: [Int: [MadeMistake: [ReviewAddress]]] = [:]
        for (person, works) in board.works.sorted(by: { $0.key < $1.key }) {
            for work in works {
                for (index, entry) in (work.status.mistakes?.entries ?? []).enumerated() {
                    let example = ReviewAddress(
                        classAddress: address.classAddress, person: person, attempt: work.stored.attempt.id,
                        hidesName: true, mistake: index)
                    people[work.position(ofStep: entry.step), default: [:]][entry, default: []].append(example)
                }
            }
        }
        let earlier = people.isEmpty ? [] : board.editions.flatMap { $0.steps.map($0.mistakes) }
        var learners: [Item: Set<PersonID>] = [:]
        for (number, step) in zip(1..., board.lab.steps) {
            guard let made = people[number] else { continue }
            let known = [board.lab.mistakes(in: step)] + earlier
            for (entry, works) in made {
                guard let mistake = known.compactMap({ $0[entry.key] }).first else { continue }
                let item = Item(step: number, mistake: mistake.filled(with: entry.values))
                learners[item, default: []].formUnion(works.map(\.person))
                if examples[item].map({ works[0].person < $0.person }) ?? true { examples[item] = works[0] }
            }
        }
        func rank(_ item: Item, _ count: Int) -> (Int, Int, Int, String, String) {
            let comesLast = item.mistake.isGuess || item.mistake.isOtherError
            return (comesLast ? 1 : 0, -count, item.step, item.mistake.task, item.mistake.text)
        }
        counts = learners.map { ($0.key, $0.value.count) }.sorted { rank($0.0, $0.1) < rank($1.0, $1.1) }
    }

    /// - Parameter isSecret: Whether to leave the mistakes to their own page.
    func card(isSecret: Bool) -> Markup {
        guard !counts.isEmpty else { return "" }
        return .box(
            "Common mistakes", id: "common-mistakes",
            """
            \(if: !isSecret, mostCommon)
            <p><a href="\(url: address.path { $0.showsMistakes = true })">All mistakes, by step</a>\(if: isSecret, " (reveals their advice)")</p>
            """)
    }

    private var mostCommon: Markup {
        let prose = ProseMarkup(board.lab)
        let rows = counts.prefix(Self.maxOnCard).map { item, learners in
            row(item, learners, note: "Step \(item.step): \(prose.title(item.mistake.task, allowsLinks: false))")
        }
        return "<ul class=\"mistake-list\" role=\"list\">\(rows)</ul>"
    }

    func page() -> Markup {
        let prose = ProseMarkup(board.lab)
        let sections = zip(1..., board.outline.steps).map { number, step -> Markup in
            let rows = counts.filter { $0.item.step == number }.map {
                row($0.item, $0.learners, note: prose.title($0.item.mistake.task, allowsLinks: false))
            }
            return """
                <section class="card box step-mistakes" id="mistakes-\(number)">
                  <header><h2>Step \(number): \(step.title)</h2>\(demoLink(number))</header>
                  \(rows.isEmpty ? "<p class=\"dim\">No mistakes so far.</p>" as Markup : "<ul class=\"mistake-list\" role=\"list\">\(rows)</ul>")
                </section>
                """
        }
        let summary: Markup =
            "<section class=\"card box step-mistakes\" id=\"most-common\"><header><h2>Most common</h2></header>\(mostCommon)</section>"
        return """
            <p id="mistakes-head"><a href="\(url: address.path { $0.showsMistakes = false })"><span
              aria-hidden="true">← </span>Learners</a> <span class="dim">\(counted(board.works.count, "learner"))
              started this lab. Each counts once per mistake. Play shows what one of them typed, without the name.</span></p>
            \(if: Set(counts.map(\.item.step)).count > 1, summary)
            \(sections)
            """
    }

    private func row(_ item: Item, _ learners: Int, note: Markup) -> Markup {
        var example = LabAddress(lab: board.lab.id)
        example.review = examples[item]
        return """
            <li>
              <b class="figure">\(learners)<span class="visually-hidden"> \(inflected("learner", for: learners)):</span></b>
              <span class="text">\(ProseMarkup(board.lab).title(item.mistake.text, allowsLinks: false))</span>
              <span class="dim">\(note)</span>
              <progress class="meter" max="\(board.works.count)" value="\(learners)" aria-hidden="true"></progress>
              <a class="button" href="\(url: example.path())">Play</a>
            </li>
            """
    }

    private func demoLink(_ step: Int) -> Markup? {
        address.classAddress.demo(of: board.lab, step: board.lab.steps[step - 1].id).map {
            "<a href=\"\(url: $0)\">Present step \(step)</a>"
        }
    }
}
