import LabEngine
import LabFormat
import LabViews

/// The page before a lab's first step: its introduction and the terms that it explains.
struct IntroPage {
    let session: Session
    let surface: Surface

    func lines() -> [String] {
        let (plan, prose) = (session.plan, ProseView(session, surface: surface))
        var sections = plan.lab.intro.compactMap { node -> [String]? in
            switch node {
            case .prose(let text): prose.lines(text)
            case .code(let block): prose.code(block.text, language: block.language)
            case .view(let block): ViewNote.lines(block, plan: plan, surface: surface)
            default: nil
            }
        }
        sections.append(prose.footnotes(of: plan.lab.intro.proseTexts))
        sections.append(plan.lab.concepts.flatMap { prose.lines($0) })
        return Array(sections.filter { !$0.isEmpty }.joined(separator: [""]))
    }
}
