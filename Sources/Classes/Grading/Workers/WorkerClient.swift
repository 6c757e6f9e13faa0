import LabEngine

/// A process that grades one file after another, and is restarted after a file that crashed it.
final class GradingWorker {
    private let command: WorkerCommand
    private var running: ChildProcess?

    init(_ command: WorkerCommand) {
        self.command = command
    }

    func grade(_ file: SubmittedFile, retries: Int = 1) -> VerifiedFile {
        running =
            running
            ?? ChildProcess(
                command.executable, arguments: command.arguments, environment: command.environment,
                isBackground: command.isBackground)
        guard let running, let request = try? JSONLine.encode(file) else {
            return VerifiedFile(file, refusal: "Cannot start a process to replay it. Try again with fewer files.")
        }
        running.send(request)
        if let reply = running.receive(WorkerService.Reply.self) { return reply.result }
        self.running = nil
        let ending = running.wait()
        if retries > 0, ending == .killed { return grade(file, retries: retries - 1) }
        return VerifiedFile(file, refusal: Self.reason(ending))
    }

    func stop() {
        // An empty line ends it even if another process has inherited the pipe.
        running?.send("")
        _ = running?.wait()
        running = nil
    }

    private static func reason(_ ending: ChildProcess.Ending) -> String {
        ending == .outOfTime
            ? "Its replay took too long and was stopped. The limit is \(ResourceLimits.maxMinutes) minutes of CPU time."
            : "Its replay crashed: it needed more than \(ResourceLimits.maxGiB) GiB of memory, or hit a bug in shardlab. Please report it and attach the file."
    }
}
