/// A lab as far as it could be parsed, with its diagnostics.
package struct ParsedLab: Sendable {
    /// Nil if the file could not be parsed at all.
    package let lab: Lab?
    package let diagnostics: [Diagnostic]
    /// Nil if `lab` is nil.
    let source: LabSource?
    var files = LabFiles.empty

    package var isPlayable: Bool { lab != nil && !diagnostics.contains { $0.severity == .error } }
}

/// An enhancement file as far as it could be parsed.
package struct ParsedEnhancements: Sendable {
    package let file: EnhancementFile?
    package let diagnostics: [Diagnostic]
    let source: LabSource?
    var files = LabFiles.empty
}

/// A course as far as it could be parsed.
package struct ParsedCourse: Sendable {
    package let course: Course?
    package let diagnostics: [Diagnostic]
    let source: LabSource?
    var files = LabFiles.empty
}

/// Reads a lab; the id is `topic/name` by its path. Linear in the text's size.
package func parseLab(bytes: [UInt8], path: String, files: LabFiles = .empty) -> ParsedLab {
    parseLab(
        bytes: bytes, path: path, files: files, tests: TestFile.bytes(besideLab: path, in: files),
        attaching: files.attachedFile)
}

/// Reads a lab whose data files and scripts were read earlier.
package func parseLab(
    text: String, path: String, attached: [AttachedFile], tests: String? = nil, origin: LabOrigin = .current
) -> ParsedLab {
    var files = LabFiles(paths: attached.map(\.path).sorted()) { _ in nil }
    files.origin = origin
    let tests = tests.map { Array($0.utf8) }
    return parseLab(bytes: Array(text.utf8), path: path, files: files, tests: tests) { path in
        attached.first { $0.path == path } ?? AttachedFile(path: path)
    }
}

private func parseLab(
    bytes: [UInt8], path: String, files: LabFiles, tests: [UInt8]?,
    attaching read: @escaping (String) -> AttachedFile
) -> ParsedLab {
    switch LabSource.read(bytes, path: path, origin: files.origin) {
    case .failure(let diagnostic): return ParsedLab(lab: nil, diagnostics: [diagnostic], source: nil)
    case .success(let source):
        let findings = Findings(source: source)
        var both: Findings?
        let lab = Document(source, findings: findings).map { document -> Lab in
            var lab = LabReader.read(document, id: LabPath.id(of: path))
            FileAttacher.attach(to: &lab, findings: findings, read: read)
            lab.attachHostFiles(from: files, findings: findings, read: read)
            switch tests.map({ LabSource.read($0, path: TestFile.path(ofLab: path)) }) {
            case .success(let tests): both = TestFile.read(tests, into: &lab, of: source)
            case .failure(let diagnostic): findings.add(diagnostic)
            case nil: break
            }
            return lab
        }
        let diagnostics = findings.diagnostics + (both?.diagnostics ?? [])
        return ParsedLab(lab: lab, diagnostics: diagnostics.sorted(), source: both?.source ?? source, files: files)
    }
}

package func parseLab(text: String, path: String, files: LabFiles = .empty) -> ParsedLab {
    parseLab(bytes: Array(text.utf8), path: path, files: files)
}

/// Reads enough of a valid lab to list it. The result cannot be played, and errors are not reported.
package func parseOutline(bytes: [UInt8], path: String) -> Lab? {
    guard case .success(let source) = LabSource.read(bytes, path: path) else { return nil }
    return Document(source, findings: Findings(source: source)).map { LabReader.outline($0, id: LabPath.id(of: path)) }
}

/// Reads a topic's enhancements.
package func parseEnhancements(bytes: [UInt8], path: String, files: LabFiles = .empty) -> ParsedEnhancements {
    switch LabSource.read(bytes, path: path, origin: files.origin) {
    case .failure(let diagnostic): return ParsedEnhancements(file: nil, diagnostics: [diagnostic], source: nil)
    case .success(let source):
        let findings = Findings(source: source)
        let file = Document(source, findings: findings).map(EnhancementReader.read)
        return ParsedEnhancements(file: file, diagnostics: findings.diagnostics.sorted(), source: source, files: files)
    }
}

/// Reads a course.
package func parseCourse(bytes: [UInt8], path: String, files: LabFiles = .empty) -> ParsedCourse {
    switch LabSource.read(bytes, path: path, origin: files.origin) {
    case .failure(let diagnostic): return ParsedCourse(course: nil, diagnostics: [diagnostic], source: nil)
    case .success(let source):
        let findings = Findings(source: source)
        let course = Document(source, findings: findings).map { CourseReader.read($0, id: LabPath.name(of: path)) }
        return ParsedCourse(course: course, diagnostics: findings.diagnostics.sorted(), source: source, files: files)
    }
}

/// Derives ids from file paths.
package enum LabPath {
    /// The file's name without its extension.
    package static func name(of path: String) -> String {
        let file = path.split(separator: "/").last.map(String.init) ?? path
        return file.hasSuffix(".md") ? String(file.dropLast(3)) : file
    }

    /// `topic/name`: the last two parts of the path without the extension; a path of one part has no topic.
    package static func id(of path: String) -> String {
        let parts = path.split(separator: "/").filter { $0 != "." && $0 != ".." }
        guard let topic = parts.dropLast().last else { return name(of: path) }
        return "\(topic)/\(name(of: path))"
    }
}
