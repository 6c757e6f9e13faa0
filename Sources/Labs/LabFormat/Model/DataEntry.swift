package import DataFiles

/// An entry of `data`: a file whose documents are inserted into a collection.
package struct DataEntry: Sendable, Hashable {
    package internal(set) var file: AttachedFile
    /// Where the lab names the file.
    package let position: SourcePosition
    /// `database.collection`; variables are not replaced yet.
    package internal(set) var into: String
    package internal(set) var options: DataOptions
    /// The size of the collection that the documents are a sample of.
    package let sizeBytes: Int64?
}

/// The `file=` of a `shell setup` or `shell given` block.
package struct SetupScript: Sendable, Hashable {
    package internal(set) var file: AttachedFile
    let position: SourcePosition
}

extension Lab {
    /// The data files and scripts that the edition depends on, each once, including those that cannot be read.
    package var attachedFiles: [AttachedFile] {
        let scripts: [AttachedFile] = (setup + steps.flatMap { $0.setup + $0.given }).compactMap(\.script?.file)
        var paths: Set<String> = []
        return (allData.map(\.file) + scripts + hostFiles).filter { paths.insert($0.path).inserted }
    }

    var allData: [DataEntry] { data + steps.flatMap(\.data) }
}
