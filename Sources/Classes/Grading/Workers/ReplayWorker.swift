import LabEngine
package import LabLibrary
import SystemIO

/// The process that replays submissions. It gets a line for each file, and answers with a line.
package enum ReplayWorker {
    /// A result, with the fields that its own JSON leaves out.
    fileprivate struct Reply: Codable {
        let file: VerifiedFile
        let isUnreadable: Bool
        let isStray: Bool

        var result: VerifiedFile {
            var result = file
            result.isUnreadable = isUnreadable
            result.isStray = isStray
            return result
        }
    }

    package static func run(editions: GradingEditions) throws {
        let reader = SubmittedFileReader()
        while let request = readLine() {
            ResourceLimits.applyForNextFile()
            let result = VerifiedFile(try JSONLine.decode(SubmittedFile.self, from: request), reader, editions)
            let reply = Reply(file: result, isUnreadable: result.isUnreadable, isStray: result.isStray)
            try Console.print(JSONLine.encode(reply))
        }
    }
}

extension WorkerClient {
    func grade(_ file: SubmittedFile) -> VerifiedFile {
        let refusal: String
        switch send(file, answer: { _ in receive(ReplayWorker.Reply.self) }) {
        case .answered(let reply): return reply.result
        case .notStarted: refusal = "Cannot start a process to replay it. Try again with fewer files."
        case .ended(.outOfTime):
            refusal =
                "Its replay took too long and was stopped. The limit is \(ResourceLimits.maxMinutes) minutes of CPU "
                + "time."
        case .ended:
            refusal =
                "Its replay crashed: it needed more than \(ResourceLimits.maxGiB) GiB of memory, or hit a bug in "
                + "shardlab. Please report it and attach the file."
        }
        return VerifiedFile(file, refusal: refusal)
    }
}
