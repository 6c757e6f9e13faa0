import BSON
import Hashing
import Synchronization

/// The text of a data file or script. A process has one instance for each text, and parses it once for all learners.
package final class FileContent: Sendable {
    private struct Weak {
        weak var content: FileContent?
    }

    /// UTF-8 with `\n` line endings, or the bytes of a dump.
    package let text: [UInt8]
    /// SHA-256 of `text` in hexadecimal, so it does not depend on the encoding or line endings of the file.
    package let hash: String
    /// Nil for the file of a lab.
    package let exportFormat: DataOptions.Format?
    private let parsed = Mutex<[DataOptions: Result<DataSet, DataProblem>]>([:])

    /// Limits the parse cache, because the preview may read a file with other options after each edit.
    private static let maxParsed = 8
    private static let instances = Mutex<[String: Weak]>([:])

    private init(text: [UInt8], hash: String, exportFormat: DataOptions.Format? = nil) {
        self.text = text
        self.hash = hash
        self.exportFormat = exportFormat
    }

    /// A user's own file, in which the notations of MongoDB's tools are detected. It is neither shared nor stored.
    ///
    /// - Parameter suffix: The lower-case extension of the file's name.
    package static func export(_ bytes: [UInt8], suffix: String) throws(DataProblem) -> FileContent {
        if DumpImport.recognises(bytes) || suffix == "bson" && bytes.contains(0) {
            return FileContent(text: bytes, hash: hash(of: bytes), exportFormat: .bson)
        }
        let content = try decoding(bytes)
        let start = content.text.first { $0 > ASCII.space } ?? 0
        let isJSON = suffix.firstRange(of: "json") != nil || !suffix.hasSuffix("sv") && "[{".utf8.contains(start)
        return FileContent(text: content.text, hash: content.hash, exportFormat: isJSON ? .json : .csv)
    }

    private static func hash(of bytes: [UInt8]) -> String { Hexadecimal.text(HashFunction.sha256.hash(bytes).bytes) }

    /// Decodes and hashes the bytes of a file.
    package static func decoding(_ bytes: [UInt8]) throws(DataProblem) -> FileContent {
        let text: [UInt8]
        do {
            text = TextDecoding.normalizingLineEndings(try TextDecoding.utf8(of: bytes))
        } catch {
            throw DataProblem(error)
        }
        return shared(text: text, hash: hash(of: text))
    }

    /// The instance for a text that was decoded and hashed earlier.
    package static func shared(text: [UInt8], hash: String) -> FileContent {
        instances.withLock { instances in
            if let known = instances[hash]?.content { return known }
            let content = FileContent(text: text, hash: hash)
            instances = instances.filter { $0.value.content != nil }
            instances[hash] = Weak(content: content)
            return content
        }
    }

    /// Nil unless this text is in memory.
    package static func shared(hash: String) -> FileContent? { instances.withLock { $0[hash]?.content } }

    /// The documents. Callers that arrive while the text is being parsed wait for that result.
    package func dataSet(_ options: DataOptions) -> Result<DataSet, DataProblem> {
        var options = options
        options.format = exportFormat ?? options.format
        options.isExport = exportFormat != nil
        return parsed.withLock { [options] parsed in
            if let known = parsed[options] { return known }
            let result = DataSet.reading(text, options)
            if parsed.count >= Self.maxParsed { parsed = [:] }
            parsed[options] = result
            return result
        }
    }
}

extension DataProblem {
    package static let workbook = DataProblem(
        "This is a spreadsheet workbook or an archive, not a text file",
        "Save the sheet as CSV: in Excel with File > Save As > CSV UTF-8, in Google Sheets with File > Download")

    fileprivate init(_ failure: TextDecoding.Failure) {
        switch failure {
        case .workbook: self = .workbook
        case .markup: self.init("This is a web page or XML", "Export the data as CSV or JSON")
        case .otherEncoding(let line): self.init(line: line, "The file is not encoded as UTF-8", TextDecoding.remedy)
        case .binary:
            self.init(
                "This is not a text file: it contains NUL bytes", "Export the data as CSV or JSON, encoded as UTF-8")
        }
    }
}
