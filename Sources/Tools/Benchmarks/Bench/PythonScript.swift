import Foundation

/// A program for `SHARDLAB_PYTHON` or `python3`.
struct PythonScript {
    let source: String
    var arguments: [String] = []

    /// The first interpreter that can import a library.
    static func interpreter(with library: String) -> String? {
        let named: String? = ProcessInfo.processInfo.environment["SHARDLAB_PYTHON"]
        return [named, "python3"].compactMap(\.self).first {
            PythonScript(source: "import \(library)").output(of: $0, showsErrors: false) != nil
        }
    }

    static func missingLibraryMessage(for library: String) -> String {
        "\(library) not found (pip install \(library), or set SHARDLAB_PYTHON to another interpreter)"
    }

    /// Nil if the script fails.
    func output(of interpreter: String, showsErrors: Bool) -> String? {
        let process = Process()
        process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
        process.arguments = [interpreter, "-c", source] + arguments
        let output = Pipe()
        process.standardOutput = output
        if !showsErrors { process.standardError = FileHandle.nullDevice }
        let cleanup: Cleanup? = try? Cleanup(after: process.run) {
            if process.isRunning { process.terminate() }
            process.waitUntilExit()
        }
        guard let cleanup else { return nil }
        defer { cleanup.run() }
        let data: Data = output.fileHandleForReading.readDataToEndOfFile()
        process.waitUntilExit()
        return process.terminationStatus == 0 ? String(decoding: data, as: UTF8.self) : nil
    }
}
