import LabEngine
package import LabLibrary
import SQLDatabase
package import Storage

/// The labs of classes' packs as part of a search path.
extension ClassStore {
    /// Nil if the version has been deleted.
    package func pack(contentsOf id: Int64) throws(StoreError) -> Pack? {
        let found = try progress.read { db in try Self.packs(where: "id = ?", [id], db).first }
        guard let found else { return nil }
        let bytes = try content(ofPack: id)
        return try? Pack(bytes: bytes, fileName: found.fileName, origin: found.origin)
    }

    /// The search path extended with the packs of one class, or of all classes, and with the offered editions.
    ///
    /// A learner can submit a data folder with any packs. So unless the search path trusts the folder, its packs add no
    /// editions to labs that the search path already has.
    package func library(
        _ server: LabSearchPath, withPacksOf classID: ClassID? = nil
    ) throws(StoreError) -> LabSearchPath {
        var server = server
        if isTrusted(by: server) { server.offeredEditions = server.offeredEditions ?? offeredEditions }
        var (all, folders) = ([ClassPacks](), [LabsFolder]())
        let hidden: Set<String> = isTrusted(by: server) ? [] : Set(server.ids())
        for id in try classes().reversed().map(\.id) where classID == nil || id == classID {
            guard let packs = try classPacks(of: id) else { continue }
            all.append(packs)
            for version in packs.current {
                guard let pack = try pack(contentsOf: version.id) else { continue }
                let files = pack.files.filter {
                    !$0.key.hasSuffix(".md") || !hidden.contains(String($0.key.dropLast(3)))
                }
                folders.append(
                    LabsFolder(
                        name: pack.name, files: files, origin: pack.folder.origin, labOrigin: pack.folder.labOrigin))
            }
        }
        if all.isEmpty { return server }
        var library = library(server, with: folders, of: all)
        library.earlierVersions = { [find = library.earlierVersions] in hidden.contains($0) ? [] : find($0) }
        return library
    }

    package var offeredEditions: OfferedEditions {
        OfferedEditions { lab in
            ((try? progress.offeredEditions(of: lab)) ?? []).map { logic, isLoaded in
                OfferedEditions.Edition(isLoaded: isLoaded) { try? progress.texts(logic: logic) }
            }
        }
    }

    /// A PostgreSQL store is always trusted, because a learner can only submit a folder.
    private func isTrusted(by server: LabSearchPath) -> Bool {
        if case .postgres = progress.location { return true }
        let own: String? = progress.folder.map { InstalledPacks(dataFolder: $0).path }
        return server.packStores.contains { $0.path == own }
    }

    /// Uploads come last, so that they never replace a lab of the server, even one that is added later.
    ///
    /// - Parameter folders: The current versions of `packs`.
    package func library(_ server: LabSearchPath, with folders: [LabsFolder], of packs: [ClassPacks]) -> LabSearchPath {
        var library = LabSearchPath(folders: server.folders + folders)
        library.offeredEditions = server.offeredEditions
        let classIDs: [ClassID] = packs.map(\.classID)
        library.earlierVersions = { lab in
            let versions: [Int64] = (try? retiredPacks(with: lab, in: classIDs)) ?? []
            return versions.compactMap { (try? pack(contentsOf: $0))?.folder }
        }
        return library
    }

    /// One version for each edition of a lab that no current version has, newest first.
    private func retiredPacks(with lab: String, in classIDs: [ClassID]) throws(StoreError) -> [Int64] {
        try progress.read { db in
            try Int64.fetchAll(
                db,
                sql: """
                    SELECT MAX(id) FROM pack JOIN pack_item ON pack = id
                    WHERE kind = 'lab' AND item = ? AND \(db.dialect.isOneOf("class", classIDs))
                    GROUP BY logic HAVING MIN(state) <> 'current' ORDER BY 1 DESC
                    """,
                arguments: [lab])
        }
    }
}

extension LabSearchPath {
    /// What an uploaded pack may refer to: itself and the server's labs, but not other uploads, which can be removed.
    package func checking(upload pack: Pack) -> LabSearchPath { LabSearchPath(folders: [pack.folder] + folders) }
}
