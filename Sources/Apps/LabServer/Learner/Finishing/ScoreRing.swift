import LabViews
import Wording

/// Earned points as a large figure inside a ring.
struct ScoreRing {
    let points: Int
    let total: Int

    func markup() -> Markup {
        let percent = total > 0 ? 100 * points / total : 0
        return """
            <p class="score-ring">
              <svg viewBox="0 0 100 100" aria-hidden="true">
                <circle cx="50" cy="50" r="45"/>
                \(if: percent > 0, "<circle cx=\"50\" cy=\"50\" r=\"45\" pathLength=\"100\" stroke-dasharray=\"\(percent) 100\"/>")
              </svg>
              <b>\(points)</b> of \(counted(total, "point"))
            </p>
            """
    }
}
