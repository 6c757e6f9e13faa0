import LabEngine
package import LabLibrary
import SystemIO

/// The process that replays submissions. Each request and each reply is one line of JSON.
package enum ReplayWorker {
    /// A result, with the fields that its own JSON leaves out.
    fileprivate struct Reply: Codable {
        let file: VerifiedFile
        let isUnreadable: Bool
        let isStray: Bool
        let labTitle: String?
        let fingerprint: Fingerprint?

        var result: VerifiedFile {
            var result = file
            result.isUnreadable = isUnreadable
            result.isStray = isStray
            result.labTitle = labTitle
            result.fingerprint = fingerprint
            return result
        }
    }

    package static func run(editions: GradingEditions) throws {
        let reader = SubmittedFileReader()
        while let request = readLine() {
            ResourceLimits.applyForNextFile()
            let result = VerifiedFile(try JSONLine.decode(SubmittedFile.self, from: request), reader, editions)
            let reply = Reply(
                file: result, isUnreadable: result.isUnreadable, isStray: result.isStray, labTitle: result.labTitle,
                fingerprint: result.fingerprint)
            try Console.print(JSONLine.encode(reply))
        }
    }
}

extension WorkerClient {
    func grade(_ file: SubmittedFile) -> VerifiedFile {
        let outcome = send(file, answer: { _ in receive(ReplayWorker.Reply.self) })
        if case .answered(let reply) = outcome { return reply.result }
        return VerifiedFile(file, refusal: outcome.replayFailure)
    }
}

extension WorkerClient.Outcome {
    /// Why a replay that got no answer is refused.
    var replayFailure: String {
        switch self {
        case .notStarted: "Cannot start a process to replay it. Try again with fewer files."
        case .ended(.outOfTime):
            "Its replay took too long and was stopped. The limit is \(ResourceLimits.maxMinutes) minutes of CPU time."
        default:
            "Its replay crashed: it needed more than \(ResourceLimits.maxGiB) GiB of memory, or hit a bug in "
                + "shardlab. Please report it and attach the file."
        }
    }
}
