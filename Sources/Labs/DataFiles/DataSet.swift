package import BSON

/// The documents of a data file, each with an `_id` as its first field.
package struct DataSet: Sendable {
    /// Also the limit for all files of a lab together.
    package static let maxDocuments = 250_000
    /// The size limit as BSON, which repeats the field names in every document.
    static let maxBytes = 128 << 20
    /// The limit for a user's own export, both as a file and as BSON.
    package static let maxExportBytes = 256 << 20

    package internal(set) var documents: [BSONDocument] = []
    /// The line on which each document starts.
    package internal(set) var lines: [Int] = []
    /// False if an `_id` had to be generated.
    package internal(set) var hasOwnIDs: Bool = true
    /// Warnings about data that may not be read as the author intends.
    package internal(set) var warnings: [DataProblem] = []
    /// Names the columns of an export that were not read as plain text.
    package internal(set) var guessedTypes: DataProblem?

    /// Except in a dump, `text` is UTF-8 with `\n` line endings. Linear in its size.
    static func reading(_ text: [UInt8], _ options: DataOptions) -> Result<DataSet, DataProblem> {
        do throws(DataProblem) {
            let data =
                switch options.format {
                case .csv where options.typing == .mongoimport: try CellImport.read(text, options)
                case .csv: try CSVImport.read(text, options)
                case .json: try JSONImport.read(text, options)
                case .bson: try DumpImport.read(text, options)
                }
            guard !data.documents.isEmpty else { throw .noDocuments }
            return .success(data)
        } catch {
            return .failure(error)
        }
    }
}
