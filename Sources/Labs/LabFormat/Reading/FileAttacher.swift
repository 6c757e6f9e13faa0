import DataFiles
import ShellSyntax

/// Loads the files of a lab's `data` entries and setup scripts, and reports those that cannot be read.
///
/// Data files are not parsed here, so that listing labs stays fast.
struct FileAttacher {
    /// The limit on `data` entries and scripts per lab.
    static let maxFiles = 32
    static let maxTotalBytes = 64 << 20

    private let findings: Findings
    private let database: String
    private let read: (String) -> AttachedFile
    private var count = 0
    private var bytes = 0
    private var filesByCollection: [String: Int] = [:]

    static func attach(to lab: inout Lab, findings: Findings, read: @escaping (String) -> AttachedFile) {
        var attacher = FileAttacher(findings: findings, database: lab.database, read: read)
        attacher.attach(&lab.data, &lab.setup)
        for index in lab.steps.indices {
            var data = lab.steps[index].data
            attacher.attach(&data, &lab.steps[index].setup)
            lab.steps[index].data = data
            for case (let place, .given(var block)) in lab.steps[index].nodes.enumerated() {
                attacher.attach(&block)
                lab.steps[index].nodes[place] = .given(block)
            }
        }
    }

    /// Also puts the blocks into the order in which they run.
    private mutating func attach(_ data: inout [DataEntry], _ setup: inout [ShellBlock]) {
        for index in data.indices { attach(&data[index]) }
        for index in setup.indices { attach(&setup[index]) }
        guard let early = setup.first(where: \.runsBeforeData) else { return }
        setup = setup.filter(\.runsBeforeData) + setup.filter { !$0.runsBeforeData }
        if data.isEmpty, !findings.diagnostics.contains(where: { $0.severity == .error }) {
            findings.report(
                .blockPlace, atLine: early.line, "This block is marked `before-data`, but no data is loaded here",
                "Put it before the first step for the front matter's `data`, or into the step that has `data`")
        }
    }

    private mutating func attach(_ entry: inout DataEntry) {
        entry.file = file(entry.file, at: entry.position)
        if !entry.into.contains(".") { entry.into = "\(database).\(entry.into)" }
        entry.options.idSeries = filesByCollection[entry.into, default: 0]
        filesByCollection[entry.into, default: 0] += 1
    }

    private mutating func attach(_ block: inout ShellBlock) {
        guard let script = block.script else { return }
        let file = file(script.file, at: script.position)
        block.script?.file = file
        guard let text = file.content?.text else { return }
        guard text.count <= Parser.sizeLimit else {
            return findings.report(
                .dataFile, at: script.position, "`\(file.path)` is larger than the limit of 64 KiB for a script",
                "Split it, or move its documents to a JSON file and load that with `data`")
        }
        block.fragment = Fragment(pieces: [.literal(String(decoding: text, as: UTF8.self))], offsets: [0], line: 1)
    }

    private mutating func file(_ named: AttachedFile, at position: SourcePosition) -> AttachedFile {
        guard count <= Self.maxFiles, bytes <= Self.maxTotalBytes else { return named }
        let file = read(named.path)
        count += 1
        // A user's own export has its own limit.
        if file.content?.exportFormat == nil { bytes += file.content?.text.count ?? 0 }
        if count > Self.maxFiles || bytes > Self.maxTotalBytes {
            let limit = count > Self.maxFiles ? "\(Self.maxFiles)" : "\(Self.maxTotalBytes >> 20) MiB of"
            findings.report(
                .dataFile, at: position, "The lab exceeds the limit of \(limit) data files and scripts",
                "Use fewer or smaller files")
        } else if file.hash.isEmpty {
            findings.report(.dataFile, at: position, file.readProblem.message, file.readProblem.remedy)
        }
        return file
    }
}
