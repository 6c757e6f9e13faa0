import LabEngine
import LabFormat
import SystemIO

/// A lab for `shardlab list`.
package struct LabEntry: Encodable, Equatable {
    package var id: String
    package var title: String?
    package var difficulty: String?
    package var minutes: Int?
    package var points: Int?
    package var steps: Int?
    package var modes: [String]?
    /// The short logic hash, which is equal for all copies of the lab that grade alike.
    package var edition: String?
    /// Why it cannot be played.
    package var problem: String?
    /// `own`, `pack` or `bundled`.
    package var source: String?
    /// The name of the installed pack that has it.
    package var pack: String?

    /// - Parameter withEdition: false saves hashing the lab, and parsing the content of a bundled one.
    package init(_ id: String, in library: LabSearchPath, withEdition: Bool = true) {
        self.id = id
        guard let folder = library.folder(ofLab: id) else { return }
        (source, pack) = (folder.origin.kind, folder.origin.pack)
        let file = id + ".md"
        if folder.isBundled, !withEdition, let bytes = folder.bytes(file),
            let outline = parseOutline(bytes: bytes, path: file)
        {
            describe(outline)
            return
        }
        do throws(PlainError) {
            let found = try PlayableLab.edition(library.texts(ofLab: id, in: folder))
            if withEdition { edition = found.name }
            describe(found.lab)
        } catch {
            problem = error.message
        }
    }

    private mutating func describe(_ lab: Lab) {
        title = lab.withoutValues(lab.title)
        difficulty = lab.difficulty.rawValue
        minutes = lab.minutes
        points = lab.points
        steps = lab.steps.count
        modes = lab.modes.map(\.rawValue)
    }
}
