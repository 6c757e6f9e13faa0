package import Classroom
import Foundation
import LabEngine
package import Storage
import Synchronization
import SystemIO

/// The process that unpacks and stores one upload. It gets a request, and then the files as lines of Base64.
package enum UnpackWorker {
    fileprivate struct Request: Codable {
        let classID: ClassID
        let names: [String]
    }

    fileprivate enum Reply: Codable {
        case added(Int?)
        case refused(String)
        case storeFailed(String, isDiskFull: Bool)
    }

    /// Only one upload is unpacked at a time, because the worker holds the unpacked files in memory.
    fileprivate static let lock = Mutex(())
    private static let bytesPerLine = 1 << 20

    package static func run(classes: ClassStore) throws {
        ResourceLimits.applyForNextFile()
        let request = try JSONLine.decode(Request.self, from: readLine() ?? "")
        var reply: Reply
        do {
            let contents: [[UInt8]] = try request.names.map { _ in try receiveFile() }
            reply = .added(try store(Array(zip(request.names, contents)), in: request.classID, classes))
        } catch let error as PlainError {
            reply = .refused(error.message)
        } catch let error as StoreError {
            reply = .storeFailed(error.message, isDiskFull: StoreFault(error) == .diskFull)
        }
        try Console.print(JSONLine.encode(reply))
    }

    fileprivate static func store(_ files: [(String, [UInt8])], in classID: ClassID, _ classes: ClassStore) throws
        -> Int?
    {
        var unpacker = UploadUnpacker()
        for (name, bytes) in files { try unpacker.add(bytes, named: name) }
        return try unpacker.store(in: classID, classes)
    }

    /// An empty line ends the file.
    fileprivate static func send(_ bytes: [UInt8], to process: ChildProcess) throws {
        let (socket, newline) = (FileHandle(fileDescriptor: process.socket), Data("\n".utf8))
        for start in stride(from: 0, to: bytes.count, by: bytesPerLine) {
            try socket.write(contentsOf: Data(bytes[start...].prefix(bytesPerLine)).base64EncodedData() + newline)
        }
        try socket.write(contentsOf: newline)
    }

    private static func receiveFile() throws -> [UInt8] {
        var bytes: [UInt8] = []
        while let line = readLine() {
            if line.isEmpty { return bytes }
            bytes += Data(base64Encoded: line) ?? Data()
        }
        throw PlainError("The upload is incomplete.")
    }
}

extension Grader {
    /// Unpacks named files and queues their replays. Returns how many are new; nil if the archives have no files.
    ///
    /// - Throws: `PlainError` if the upload is refused.
    package func store(_ files: [(String, [UInt8])], in classID: ClassID, _ classes: ClassStore) throws -> Int? {
        guard case .workers(let command) = includingPacks(of: classID, in: classes) else {
            return try UnpackWorker.store(files, in: classID, classes)
        }
        var unpacking: WorkerCommand = command.with(role: .unpack)
        // Run at normal priority, because learners' inputs wait for its transactions.
        unpacking.arguments.removeAll { $0 == "--background" }
        return try UnpackWorker.lock.withLock { _ -> Int? in
            let worker = WorkerClient(unpacking)
            let request = UnpackWorker.Request(classID: classID, names: files.map(\.0))
            let outcome = worker.send(request) { process -> UnpackWorker.Reply? in
                for (_, bytes) in files { try? UnpackWorker.send(bytes, to: process) }
                return worker.receive(UnpackWorker.Reply.self)
            }
            switch outcome {
            case .answered(.added(let count)): return count
            case .answered(.refused(let reason)): throw PlainError(reason)
            case .answered(.storeFailed(let reason, let isDiskFull)):
                if isDiskFull { classes.progress.noteFullDisk() }
                throw StoreError.databaseFailed(store: classes.progress.name, detail: reason)
            case .notStarted, .ended(.exited):
                throw PlainError("The server could not start unpacking. Try again later.")
            case .ended: throw PlainError("Unpacking took too much time or memory. Upload the files in several parts.")
            }
        }
    }
}
