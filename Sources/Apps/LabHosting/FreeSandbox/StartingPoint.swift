import LabEngine
import LabFormat

/// A prepared sandbox to experiment in, hosted as a lab with one step and no tasks. It is stored only as scratch work.
package struct StartingPoint: Sendable {
    /// Its name in URLs.
    package let name: String
    package let title: String
    /// The kind of its scene, if that is not its name.
    package var scene: String?
    /// The `sandbox` value of a lab's front matter.
    var sandbox = "{ shards: 1, replicas: 3, tier: M10, region: US_EAST_1 }"
    /// Commands that have run when the learner arrives.
    let setup: String
    /// Markdown with `shell` blocks to try.
    let text: String
    /// If set, it supplies the setup and the text when the sandbox is opened.
    var sample: ShardedSample?

    /// Folders whose names start with a dot are not searched for labs, so no lab has such an id.
    private static let topic = ".sandbox/"

    package var labID: String { Self.topic + name }

    package static func named(_ name: String) -> StartingPoint? {
        all.first { $0.name == name }
            ?? ShardedSample(name: name).map { StartingPoint(name: name, title: "", setup: "", text: "", sample: $0) }
    }

    /// Nil for the id of an ordinary lab.
    package static func hosted(as labID: String) -> StartingPoint? {
        labID.hasPrefix(topic) ? named(String(labID.dropFirst(topic.count))) : nil
    }

    /// An empty path marks a session without a lab, as in `shardlab shell`.
    func edition(loading file: DataFile? = nil) throws(HostingError) -> LabEdition {
        let source = Lab.freeSource(
            title: "Free sandbox",
            frontMatter: "sandbox: \(sandbox)\n\(file?.frontMatter ?? "database: shop")\nscene: \(scene ?? name)",
            setup: setup.isEmpty ? "" : "```shell setup\(file == nil ? "" : " before-data")\n\(setup)\n```",
            step: title, text: text)
        let parsed = parseLab(text: source, path: "", attached: file.map { [$0.attached] } ?? [])
        guard let lab = parsed.lab, parsed.isPlayable else {
            throw .invalidFile("Starting point \(name): \(parsed.diagnostics.map(\.rendered).joined(separator: " "))")
        }
        return LabEdition(lab: lab, enhancements: [])
    }
}
