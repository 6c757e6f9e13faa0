import LabFormat
package import LabLibrary
import SystemIO
import Wording

/// What `shardlab pack` and `shardlab add` print.
package enum PackText {
    package static func written(_ pack: Pack, to path: String, bytes: Int, bundledLabs: [String]) -> [String] {
        var lines = ["Wrote \(path) (\(size(bytes))): the pack \(pack.name), with \(contents(pack))."]
        lines += pack.files.keys.sorted().map { "  " + $0 }
        if !bundledLabs.isEmpty {
            lines.append("It refers to the bundled \(inflected("lab", for: bundledLabs.count)) \(listed(bundledLabs)).")
        }
        if !pack.requires.isEmpty {
            let packs = inflected("pack", for: pack.requires.count)
            lines.append("It needs the \(packs) \(listed(pack.requires)) to be installed first.")
        }
        return lines + ["It contains the solutions. Install it with: shardlab add \(RunCall.quoted(path))"]
    }

    package static func installed(_ change: PackChange, of pack: Pack) -> [String] {
        if change.isUnchanged { return ["The pack \(pack.name) is already up to date."] }
        let absorbed: [String] = change.absorbedPacks.map { "It replaces the pack \($0)." }
        if change.isNew {
            let added: [String] = change.added.map { "  " + $0 }
            return ["Added the pack \(pack.name), with \(contents(pack))."] + added + absorbed
        }
        let groups: [(String, [String])] = [
            ("added  ", change.added), ("changed", change.updated + change.otherFiles), ("removed", change.removed),
        ]
        let changes: [String] = groups.flatMap { word, ids in ids.map { "  \(word)  \($0)" } }
        return ["Updated the pack \(pack.name)."] + changes + absorbed
    }

    /// The commands that open an installed pack.
    package static func start(_ pack: Pack, dataOptions: [String]) -> [String] {
        let course = pack.folder.coursesInOrder().first?.id
        let run = RunCall(
            lab: course == nil ? pack.folder.ids().first : nil, course: course ?? "", dataOptions: dataOptions)
        let serve = ["shardlab", "serve"] + dataOptions.map(RunCall.quoted)
        return ["Start with: \(run.text)", "Or in a browser: \(serve.joined(separator: " "))"]
    }

    /// One warning for each other folder that has some of the pack's ids.
    package static func hiddenIDs(of pack: Pack, in library: LabSearchPath) -> [String] {
        let ids = pack.folder.allIDs()
        return library.folders.filter { $0.origin != pack.folder.origin }.compactMap { other in
            let shared = ids.filter(Set(other.allIDs()).contains)
            guard !shared.isEmpty else { return nil }
            let names = InstalledPacks.abridged(shared)
            switch other.origin {
            case .own: return "Your own labs (\(DisplayPath.relative(other.location))) hide \(names) of this pack."
            case .pack(let name): return "This pack hides \(names) of the pack \(name)."
            case .bundled: return "This pack hides the bundled \(names)."
            }
        }
    }

    /// Such as "1 course and 3 labs".
    private static func contents(_ pack: Pack) -> String {
        let counts = [(pack.folder.courseNames().count, "course"), (pack.folder.ids().count, "lab")]
        return listed(counts.filter { $0.0 > 0 }.map { counted($0.0, $0.1) })
    }

    private static func size(_ bytes: Int) -> String {
        let kiB = (bytes + 1023) / 1024
        let tenthsOfMiB = (kiB * 10 + 512) / 1024
        return kiB < 1024 ? "\(kiB) KiB" : "\(tenthsOfMiB / 10).\(tenthsOfMiB % 10) MiB"
    }
}
