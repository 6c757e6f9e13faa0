import LabEngine
import LabFormat
import LabScenes
import LabShell
import Storage

/// What a presenter asks for. Numbers count from 1.
package enum DemoRequest: Sendable {
    case next, back
    case step(Int)
    case mistake(Int)
}

extension HostedAttempt {
    /// Does nothing if the demo has moved on from `version`, as it has when a form arrives twice.
    package func present(_ request: DemoRequest, version: PageVersion?) async throws(HostingError) -> LiveAttempt {
        guard key.mode == .demo else { throw .forbidden("This action is only available in demo mode.") }
        let live = try await view().live
        guard version ?? live.pageVersion == live.pageVersion else { return live }
        let action = try await compute(.repeatable) { () throws(HostingError) -> Demo.Action? in
            try live.action(for: request)
        }
        guard let action else { return live }
        var next = live
        if let start = action.start { next = try await rewind(live, to: start, keeping: action.kept) }
        next = try await submit(action.inputs.map { TypedInput($0) }, version: next.pageVersion)
        next.notices = action.notice.map { [$0] } ?? []
        return next
    }

    private func rewind(_ live: LiveAttempt, to start: Session, keeping inputs: [Input]) async throws(HostingError)
        -> LiveAttempt
    {
        try await acquireLock()
        defer { slot.lock.release() }
        return try await compute(.repeatable) { () throws(HostingError) -> LiveAttempt in
            var workspace = Workspace(start)
            for input in inputs { workspace = try workspace.running(TypedInput(input), clock: nil, mayRecord: nil) }
            var next = LiveAttempt(workspace)
            guard !StopRequest.current.isRequested else { throw .stopped }
            next.stored.siblings = live.stored.siblings
            if let demo: Demo = live.demoCache.current() { next.demoCache.set(demo) }
            try replaceScratch(with: &next)
            slot.set(next)
            return next
        }
    }
}

extension LiveAttempt {
    fileprivate func action(for request: DemoRequest) throws(HostingError) -> Demo.Action? {
        do throws(SessionError) {
            switch request {
            case .next: return demo?.next(in: session)
            case .back: return try demo?.back(in: session)
            case .step(let number): return try Demo.open(step: number, in: session)
            case .mistake(let number):
                return zip(1..., session.typicalMistakes).first { $0.0 == number }.flatMap { demo?.play($0.1) }
            }
        } catch {
            if case .noStep = error { throw .notFound(error.description) }
            throw .attempt(.session(error))
        }
    }

    private var demo: Demo? {
        if let known: Demo = demoCache.current(), known.isScript(of: session) { return known }
        // An interrupted rehearsal has wrong results.
        guard let demo = Demo(session), !StopRequest.current.isRequested else { return nil }
        demoCache.set(demo)
        return demo
    }
}
