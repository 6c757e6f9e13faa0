import LabFormat
import LabLibrary

/// When a server offers a lab whose file has changed. A file with errors never replaces the previous version.
package enum LabReloading: Sendable {
    case automatic
    /// A half-finished edit must not reach a class.
    case byStaff
}

/// A lab whose file differs from the version that the server offers.
package struct SavedLab: Sendable {
    package let id: String
    package let title: String
    package let hasErrors: Bool
}

extension LabProvider {
    /// Parses the labs of the server's own folder, so that each has a version to keep when its file changes.
    package func parseOwnLabs() { ownFolder?.parseAll() }

    /// The labs that wait for `load`, or for their errors to be fixed.
    package func savedLabs(where isWanted: (_ id: String) -> Bool) -> [SavedLab] {
        guard let ownFolder else { return [] }
        return ownFolder.listing().labIDs.filter(isWanted).compactMap(ownFolder.savedLab)
    }

    /// Offers the lab as it is on disk, to all classes.
    package func load(_ id: String) throws {
        guard let ownFolder, ownFolder.folder.hasLab(id) else {
            throw HostingError.notFound("There is no lab \"\(id)\".")
        }
        try ownFolder.load(id)
    }

    private var ownFolder: ParsedFolder? { parsed.folders.first { $0.folder.origin == .own } }
}
