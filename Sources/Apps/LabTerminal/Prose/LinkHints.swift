import LabEngine
import LabFormat

/// Says how to reach the target of a link, since nothing can be clicked in a terminal.
struct LinkHints {
    /// The file that contains the links, as `topic/name`.
    var file = ""
    /// Nil outside a session.
    var plan: LabPlan?
    var currentStep = 1
    /// Whether the files are pages of the manual instead of labs.
    var isManual: Bool = false

    /// Nil if the link cannot be followed, or if its text already names the target.
    func hint(for destination: String, text: String) -> String? {
        switch LinkTarget(destination, in: file) {
        case .web(let url):
            return ["", "http://", "https://"].contains { $0 + text == url } ? nil : url
        case .mail(let url):
            let address = String(url.dropFirst("mailto:".count).prefix { $0 != "?" })
            return address == text || url == text ? nil : address
        case .lab(let id, let anchor):
            if let plan, id == plan.lab.id { return step(at: anchor, in: plan, text: text) }
            if id == file { return nil }
            if isManual { return "shardlab docs \(id)" + (anchor.map { "#\($0)" } ?? "") }
            return "shardlab run \(id)" + (anchor.map { ", at \"\($0.replacing("-", with: " "))\"" } ?? "")
        case .enhancements(let topic, let anchor):
            return plan?.enhancement(topic: topic, anchor: anchor).map { ":text \($0.id)" }
        case .course(let id, _):
            return file == "courses/\(id)" ? nil : "shardlab show \(id)"
        case .scene, .terminal, .unsupported:
            return nil
        }
    }

    /// The step's number depends on the mode, so it is added unless the link's text already says it.
    private func step(at anchor: String?, in plan: LabPlan, text: String) -> String? {
        guard let step = plan.step(atAnchor: anchor) else { return nil }
        if step.isIntro { return ":text intro" }
        let name = text.lowercased() == "step \(step.number)" ? [] : ["step \(step.number)"]
        let parts = name + (step.number < currentStep ? [":text \(step.number)"] : [])
        return parts.isEmpty ? nil : parts.joined(separator: ", ")
    }
}
