import Classroom
import LabEngine
import LabFormat
import LabMarkup
import LabViews
import Storage
import Wording

/// How many learners made each mistake. All texts are the lab's, so nothing that a learner typed is shown.
struct ClassMistakes {
    private struct Item: Hashable {
        /// The position in the lab as it is now.
        let step: Int
        let mistake: Mistake
    }

    private static let maxOnCard: Int = 3

    private let board: LabBoard
    private let address: DashboardAddress
    /// The most frequent first.
    private let counts: [(item: Item, learners: Int)]

    init(board: LabBoard, address: DashboardAddress) {
        self.board = board
        self.address = address
        var people: [Int: [UInt32: [PersonID]]] = [:]
        for (person, works) in board.works {
            for work in works {
                for entry in work.status.mistakes?.entries ?? [] {
                    people[work.position(ofStep: entry.step), default: [:]][entry.key, default: []].append(person)
                }
            }
        }
        let earlier = people.isEmpty ? [] : board.editions.flatMap { $0.steps.map($0.mistakes) }
        var learners: [Item: Set<PersonID>] = [:]
        for (number, step) in zip(1..., board.lab.steps) {
            guard let made = people[number] else { continue }
            let known = [board.lab.mistakes(in: step)] + earlier
            for (key, people) in made {
                guard let mistake = known.compactMap({ $0[key] }).first else { continue }
                learners[Item(step: number, mistake: mistake), default: []].formUnion(people)
            }
        }
        func rank(_ item: Item, _ count: Int) -> (Int, Int, String, String) {
            (-count, item.step, item.mistake.task, item.mistake.text)
        }
        counts = learners.map { ($0.key, $0.value.count) }.sorted { rank($0.0, $0.1) < rank($1.0, $1.1) }
    }

    /// - Parameter isSecret: Whether to leave the mistakes to their own page.
    func card(isSecret: Bool) -> Markup {
        guard !counts.isEmpty else { return "" }
        let rows = counts.prefix(Self.maxOnCard).map { item, learners in
            row(item, learners, note: demoLink(item.step, "Present step \(item.step)") ?? "Step \(item.step)")
        }
        return .box(
            "Common mistakes", id: "common-mistakes",
            """
            \(if: !isSecret, "<ul class=\"mistake-list\" role=\"list\">\(rows)</ul>")
            <p><a href="\(url: address.path { $0.showsMistakes = true })">All mistakes, by step</a>\(if: isSecret, " (reveals their advice)")</p>
            """)
    }

    func page() -> Markup {
        let prose = ProseMarkup(board.lab)
        let sections = zip(1..., board.outline.steps).map { number, step -> Markup in
            let rows = counts.filter { $0.item.step == number }.map {
                row($0.item, $0.learners, note: prose.title($0.item.mistake.task, allowsLinks: false))
            }
            return """
                <section class="card box step-mistakes" id="mistakes-\(number)">
                  <header><h2>Step \(number): \(step.title)</h2>\(demoLink(number, "Present step \(number)", style: "button"))</header>
                  \(rows.isEmpty ? "<p class=\"dim\">No mistakes so far.</p>" as Markup : "<ul class=\"mistake-list\" role=\"list\">\(rows)</ul>")
                </section>
                """
        }
        return """
            <p id="mistakes-head"><a href="\(url: address.path { $0.showsMistakes = false })"><span
              aria-hidden="true">← </span>Learners</a> <span class="dim">\(counted(board.works.count, "learner"))
              started this lab. Each counts once per mistake.</span></p>
            \(sections)
            """
    }

    private func row(_ item: Item, _ learners: Int, note: Markup) -> Markup {
        """
        <li>
          <b class="figure">\(learners)<span class="visually-hidden"> \(inflected("learner", for: learners)):</span></b>
          <span class="text">\(ProseMarkup(board.lab).title(item.mistake.text, allowsLinks: false))</span>
          <span class="dim">\(note)</span>
          <progress class="meter" max="\(board.works.count)" value="\(learners)" aria-hidden="true"></progress>
        </li>
        """
    }

    private func demoLink(_ step: Int, _ title: String, style: String = "") -> Markup? {
        address.classAddress.demo(of: board.lab, step: board.lab.steps[step - 1].id).map {
            "<a\(class: style) href=\"\(url: $0)\">\(title)</a>"
        }
    }
}
