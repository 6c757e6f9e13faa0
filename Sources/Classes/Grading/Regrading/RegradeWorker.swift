import LabEngine
import LabFormat
package import LabLibrary
package import Storage
import SystemIO

/// The process that replays attempts in a new edition. Each request and each reply is one line of JSON.
package enum RegradeWorker {
    struct Request: Codable {
        let attempt: Int64
        let owner: String
        let lab: String
        /// The hash of the new edition.
        let logic: String

        func reply(in editions: GradingEditions, _ store: DataStore) -> Reply {
            guard let target = editions.edition(of: lab, logic: logic) else {
                return Reply(problem: "The lab changed again during the regrade.")
            }
            do {
                let attempts: [SavedAttempt] = try store.summaries(learner: owner, lab: lab).map(\.attempt)
                guard let saved = attempts.first(where: { $0.id == attempt }) else { return Reply() }
                let lines: [JournalLine] = try store.lines(of: saved)
                let played: Lab? = try store.texts(logic: saved.header.logic, withFiles: false)?.edition?.lab
                let journal = try RegradedJournal(
                    saved.header, lines, from: played, in: target.edition.lab, logic: logic)
                return Reply(journal: journal.withoutLines, fullJournal: try JSONLine.encode(journal))
            } catch let obstacle as RegradedJournal.Obstacle {
                return Reply(problem: obstacle.reason)
            } catch StoreError.damaged {
                return Reply(problem: "Its journal is damaged.")
            } catch {
                return Reply(storeFailure: "\(error)")
            }
        }
    }

    struct Reply: Codable {
        var journal: RegradedJournal?
        /// The server stores it without parsing it.
        var fullJournal: String?
        var problem: String?
        var storeFailure: String?
    }

    package static func run(editions: GradingEditions, store: DataStore) throws {
        while let line = readLine() {
            ResourceLimits.applyForNextFile()
            try Console.print(JSONLine.encode(JSONLine.decode(Request.self, from: line).reply(in: editions, store)))
        }
    }
}

extension WorkerClient {
    func regrade(_ request: RegradeWorker.Request) -> RegradeWorker.Reply {
        switch send(request, answer: { _ in receive(RegradeWorker.Reply.self) }) {
        case .answered(let reply): reply
        case .notStarted, .ended(.exited): .init(problem: "The server could not start a process to replay it.")
        case .ended(.outOfTime):
            .init(problem: "Its replay took more than \(ResourceLimits.maxMinutes) minutes of CPU time.")
        case .ended: .init(problem: "Its replay crashed, or needed more than \(ResourceLimits.maxGiB) GiB of memory.")
        }
    }
}
