extension Lab {
    /// The images that its texts name, each once, relative to its folder.
    package var imagePaths: [String] {
        let steps: [String] = steps.flatMap { step in
            step.nodes.flatMap(\.imageTexts) + step.hints.map(\.markdown) + [step.passed?.markdown ?? ""]
        }
        return LabImage.paths(in: intro.flatMap(\.imageTexts) + steps)
    }
}

extension Enhancement {
    /// The images that its texts name, each once, relative to its file's folder.
    package var imagePaths: [String] { LabImage.paths(in: nodes.flatMap(\.imageTexts) + tips.map(\.markdown)) }
}

extension EnhancementFile {
    package var imagePaths: [String] { Set(enhancements.flatMap(\.imagePaths)).sorted() }
}

extension Course {
    /// The images that its texts name, each once, relative to its folder.
    package var imagePaths: [String] { LabImage.paths(in: nodes.flatMap(\.imageTexts) + [story]) }
}

extension LabNode {
    fileprivate var imageTexts: [String] {
        switch self {
        case .prose(let prose): [prose.markdown]
        case .quiz(let quiz): [quiz.ask]
        default: []
        }
    }
}

extension LabImage {
    fileprivate static func paths(in texts: [String]) -> [String] {
        var paths: Set<String> = []
        for text in texts where text.containsBytes(of: "![") {
            CommonMark.parse(Array(text.utf8)) { document in
                document.walk { if $0.kind == .image, let path = path(of: $0.destination) { paths.insert(path) } }
            }
        }
        return paths.sorted()
    }
}
