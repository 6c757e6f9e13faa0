package import LabEngine
package import LabLibrary

/// Resolves command arguments to labs: `topic/name`, a file or a folder. No arguments mean the nearest `labs` folder.
package enum LabPaths {
    /// Without duplicates, in the order of the arguments.
    package static func texts(_ names: [String], in library: LabSearchPath) throws(AuthoringError) -> [LogicTexts] {
        guard !names.isEmpty else {
            let folder = library.nearest
            return try folder.ids().map { id throws(AuthoringError) in try fromLibrary(folder.texts(ofLab: id)) }
        }
        var found: [LogicTexts] = []
        for name in names {
            let labs = LabFolderFiles.isFolder(name) ? LabFolderFiles(name).labs : [name]
            guard !labs.isEmpty else { throw .noLabs(folder: name) }
            for lab in labs {
                let texts = try fromLibrary(library.texts(of: lab))
                if !found.contains(where: { $0.path == texts.path }) { found.append(texts) }
            }
        }
        return found
    }

    /// Markdown files in the given folders that are not read, because they are not `topic/name.md`.
    package static func skippedFiles(_ names: [String], in library: LabSearchPath) -> [String] {
        let folders =
            names.isEmpty ? [library.nearest.diskPath].compactMap(\.self) : names.filter(LabFolderFiles.isFolder)
        return folders.flatMap { LabFolderFiles($0).skipped }
    }

    /// The labs' files on disk. A name that is not known is returned as it is, since its file may be created later.
    package static func files(_ names: [String], in library: LabSearchPath) throws(AuthoringError) -> [String] {
        let folder = library.nearest
        if names.isEmpty, let path = folder.diskPath { return LabFolderFiles(path).labs }
        let ids = folder.ids()
        let found = names.flatMap { name in
            if folder.diskPath != nil, ids.contains(name) { return [folder.path(name + ".md")] }
            let files = LabFolderFiles(name).labs
            return files.isEmpty && !ids.contains(name) ? [name] : files
        }
        guard !found.isEmpty else { throw .cannotWatchBundledLabs }
        return found
    }

    /// The files that `test --watch` watches: the labs and the enhancements next to them.
    package static func watchedFiles(_ names: [String], in library: LabSearchPath) throws(AuthoringError) -> [String] {
        let labs = try files(names, in: library)
        return labs + Set(labs.map { LabFolderFiles.parent($0) + "/enhancements.md" }).sorted()
    }
}
