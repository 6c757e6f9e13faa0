import LabEngine
import LabFormat
package import LabLibrary
import Storage
import SystemIO

/// The process that replays attempts in a new edition. It gets a line for each attempt, and answers with a line.
package enum RegradeWorker {
    struct Request: Codable {
        let header: JournalHeader
        let lines: [JournalLine]
        /// The hash of the new edition.
        let logic: String

        func reply(in editions: GradingEditions) -> Reply {
            guard let target = editions.editions(of: header.lab).first(where: { $0.logic == logic }) else {
                return Reply(problem: "The lab changed again during the regrade.")
            }
            do { return Reply(journal: try RegradedJournal(header, lines, in: target.edition.lab, logic: logic)) } catch
            {
                return Reply(problem: error.reason)
            }
        }
    }

    struct Reply: Codable {
        var journal: RegradedJournal?
        var problem: String?
    }

    package static func run(editions: GradingEditions) throws {
        while let line = readLine() {
            ResourceLimits.applyForNextFile()
            try Console.print(JSONLine.encode(JSONLine.decode(Request.self, from: line).reply(in: editions)))
        }
    }
}

extension WorkerClient {
    func regrade(_ request: RegradeWorker.Request) -> RegradeWorker.Reply {
        switch send(request, answer: { _ in receive(RegradeWorker.Reply.self) }) {
        case .answered(let reply): reply
        case .notStarted: .init(problem: "The server could not start a process to replay it.")
        case .ended(.outOfTime):
            .init(problem: "Its replay took more than \(ResourceLimits.maxMinutes) minutes of CPU time.")
        case .ended: .init(problem: "Its replay crashed, or needed more than \(ResourceLimits.maxGiB) GiB of memory.")
        }
    }
}
