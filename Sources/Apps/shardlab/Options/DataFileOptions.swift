import ArgumentParser
import DataFiles
import Foundation
import LabEngine
import LabSandbox
import LabTerminal
import LabViews
import SystemIO
import Wording

/// How a user's own data file is read.
struct DataFileOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp("How to read the file, such as 'dates: day-first, missing: [NA]'.", valueName: "options"))
    var read: String?

    /// - Parameter path: `-` for standard input.
    func file(at path: String, sizeBytes: Int64? = nil) throws(PlainError) -> DataFile {
        let name = path == "-" ? "stdin" : URL(filePath: path).lastPathComponent
        let data: Data?
        do {
            let handle = path == "-" ? FileHandle.standardInput : try FileHandle(forReadingFrom: URL(filePath: path))
            data = try handle.read(upToCount: DataSet.maxExportBytes + 1)
        } catch {
            let reason = FileManager.default.fileExists(atPath: path) ? "it is not a readable file" : "no such file"
            throw PlainError("Cannot read \(path): \(reason).")
        }
        do {
            let file = try DataFile(name: name, bytes: Array(data ?? Data()), options: read ?? "", sizeBytes: sizeBytes)
            for warning in file.data.warnings { Console.warn(Self.text(of: warning, in: name)) }
            if file.data.warnings.contains(where: { !$0.remedy.isEmpty }) {
                Console.printError("Give such options as in --read 'missing: [NA]'.")
            }
            return file
        } catch {
            throw PlainError(Self.text(of: error, in: name))
        }
    }

    static func text(of problem: DataProblem, in file: String) -> String {
        TerminalText.cleanLine(problem.text(file: file, optionsPlace: "--read"))
    }
}

/// `--load`, for the commands that start a cluster without a lab.
struct LoadOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp("Load a CSV, JSON or BSON file: orders.csv becomes test.orders.", valueName: "file"),
        completion: .file())
    var load: String?

    @Option(help: "The size of the collection that the file is a sample of, such as 900GB.")
    var size: String?

    @OptionGroup var reading: DataFileOptions

    private var sizeBytes: Int64? { size.flatMap { Figure.bytes(parsing: $0) } }

    func validate() throws {
        guard load != nil || reading.read == nil else { throw ValidationError("--read requires --load.") }
        guard load != nil || size == nil else { throw ValidationError("--size requires --load.") }
        guard size == nil || sizeBytes != nil else {
            throw ValidationError("--size must be a size such as 500GB or 1.5TB.")
        }
    }

    func file() throws(PlainError) -> DataFile? {
        guard let load else { return nil }
        let file = try reading.file(at: load, sizeBytes: sizeBytes)
        if let types = file.data.guessedTypes { Console.printError(DataFileOptions.text(of: types, in: file.name)) }
        return file
    }

    func load(into sandbox: inout Sandbox) throws(PlainError) {
        guard let file = try file() else { return }
        do { try file.load(into: &sandbox) } catch { throw PlainError(DataFileOptions.text(of: error, in: file.name)) }
        Console.printError(file.loadedMessage)
    }
}
