import Foundation

/// What a link points to. Relative links are written as on GitHub: as paths between the files of a labs folder.
package enum LinkTarget: Sendable, Hashable {
    /// An http or https URL.
    case web(String)
    /// A whole `mailto:` URL.
    case mail(String)
    /// `#second-step`, `zones.md` or `../topic/zones.md#second-step`.
    case lab(id: String, anchor: String?)
    /// `enhancements.md#topicname`.
    case enhancements(topic: String, anchor: String?)
    /// `../courses/name.md`.
    case course(id: String, anchor: String?)
    /// `scene:router,keys`: the parts of the scene to put in the spotlight.
    case scene([String])
    /// `terminal:`: the link's text is shown only at a terminal.
    case terminal
    /// Any other scheme or file, and paths that leave the labs folder.
    case unsupported

    /// Works like `scene:`, and marks its sentence as useless without the picture.
    package static let watchScheme = "watch:"

    /// - Parameter source: the file that contains the link, as `topic/name`.
    package init(_ destination: String, in source: String) {
        let lowered = destination.lowercased()
        if lowered.hasPrefix("http://") || lowered.hasPrefix("https://") {
            self = .web(destination)
        } else if lowered.hasPrefix("mailto:") {
            self = .mail(destination)
        } else if lowered == "terminal:" {
            self = .terminal
        } else if let scheme = ["scene:", Self.watchScheme].first(where: lowered.hasPrefix) {
            let names: [Substring] = destination.dropFirst(scheme.count).split { $0 == "," || $0.isWhitespace }
            self = .scene(names.map(String.init))
        } else {
            let parts = destination.split(separator: "#", maxSplits: 1, omittingEmptySubsequences: false)
                .map { $0.removingPercentEncoding ?? String($0) }
            let anchor = parts.count > 1 && !parts[1].isEmpty ? parts[1] : nil
            self = Self.file(parts[0], in: source).map { Self(file: $0, anchor: anchor) } ?? .unsupported
        }
    }

    /// The anchor that GitHub gives a heading: lower case, without punctuation, with a dash for each space.
    package static func anchor(ofHeading text: String) -> String {
        String(
            text.lowercased().filter { $0.isLetter || $0.isNumber || " -_".contains($0) }.map { $0 == " " ? "-" : $0 })
    }

    private init(file: (topic: String, name: String), anchor: String?) {
        if file.name == "enhancements" {
            self = .enhancements(topic: file.topic, anchor: anchor)
        } else if file.topic == "courses" {
            self = .course(id: file.name, anchor: anchor)
        } else {
            self = .lab(id: file.topic.isEmpty ? file.name : "\(file.topic)/\(file.name)", anchor: anchor)
        }
    }

    private static func file(_ path: String, in source: String) -> (topic: String, name: String)? {
        let own = source.split(separator: "/").map(String.init)
        let topic = own.count > 1 ? own[0] : ""
        if path.isEmpty { return (topic, own.last ?? "") }
        guard path.hasSuffix(".md"), !path.hasPrefix("/"), !path.contains(":"),
            let parts = LabFiles.normalized("\(topic)/\(path.dropLast(3))")?.split(separator: "/"),
            parts.count == (topic.isEmpty ? 1 : 2), let name = parts.last
        else { return nil }
        return (parts.dropLast().joined(), String(name))
    }
}
