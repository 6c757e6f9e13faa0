extension Lab {
    /// The other files that its texts link to: `topic/name`, `topic/enhancements` or `courses/name`.
    package var linkedFiles: [String] { texts.linkedFiles(from: id) }
}

extension EnhancementFile {
    package var linkedFiles: [String] { texts.linkedFiles(from: LabPath.id(of: path)) }
}

extension Course {
    package var linkedFiles: [String] { texts.linkedFiles(from: "courses/\(id)") }
}

extension [LabText] {
    fileprivate func linkedFiles(from source: String) -> [String] {
        var files: Set<String> = []
        for text in self where text.markdown.containsBytes(of: ".md") || text.definitions.containsBytes(of: ".md") {
            for link in ProseNotes(text).references where !link.isImage {
                switch LinkTarget(link.destination, in: source) {
                case .lab(let id, _): files.insert(id)
                case .enhancements(let topic, _): files.insert(topic.isEmpty ? "enhancements" : "\(topic)/enhancements")
                case .course(let id, _): files.insert("courses/\(id)")
                case .web, .mail, .scene, .terminal, .unsupported: break
                }
            }
        }
        return files.subtracting([source]).sorted()
    }
}
