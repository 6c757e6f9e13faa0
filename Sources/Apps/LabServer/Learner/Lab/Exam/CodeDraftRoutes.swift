import Hummingbird
import LabEngine
import LabHosting
import Storage

/// Saves the text of an exam's editor while it is typed. Like `DraftRoutes`, it runs no sandbox.
///
/// The body is the text, and the query names the attempt, the step, the exercise and the number of inputs.
struct CodeDraftRoutes: Sendable {
    private struct Target: Hashable {
        let attempt: Int64
        let learner: String
        let lab: String
        let scope: AttemptScope?
    }

    let services: SiteServices
    let labs: LabProvider
    /// The attempts that belong to their senders.
    private let targets = BoundedCache<Target, Int64>(lifetime: .seconds(60))

    static let part = "code"
    private static let otherAttempt = SiteError(.notFound, "This attempt can no longer be changed. Reload the page.")

    func add(to router: SiteRouter) {
        router.post("\(LabAddress.route)/\(Self.part)", for: .signedIn) { try await save($0, $1) }
    }

    private func save(_ request: Request, _ context: SiteContext) async throws -> Response {
        let text = try await services.forms.text(of: request)
        guard text.utf8.count <= Journal.inputLimitBytes else {
            throw SiteError(.contentTooLarge, "The text is longer than \(Journal.inputLimitBytes >> 10) KiB.")
        }
        let query = request.query
        guard let step = query.number("step"), let inputs = query.number("inputs"), let number = query.number("number"),
            (1...CodeDraft.maxExercises).contains(number), [step, inputs].allSatisfy({ Int32(exactly: $0) != nil })
        else { throw SiteError(.badRequest, "This attempt has no such exercise. Reload the page.") }
        let work = try LabAddress(request, context).key(in: context)
        let now = WallTime.now()
        guard work.limits.checksPerStep != nil else { throw Self.otherAttempt }
        guard !work.limits.isTimeUp(now: now) else { throw HostingError.timeIsUp }
        let target = Target(
            attempt: Int64(query["attempt"] ?? "") ?? 0, learner: work.learner, lab: work.lab, scope: work.scope)
        let attempt = try await targets.value(for: target) {
            try await services.query(for: work.learner) { _ -> Int64 in
                let found = try labs.store.attempt(id: target.attempt, of: work.learner, lab: work.lab, in: work.scope)
                guard found?.attempt.header.scoring == .deferred else { throw Self.otherAttempt }
                return target.attempt
            }
        }
        try await services.host.save(
            CodeDraft(attempt: attempt, step: step, exercise: number, inputs: inputs, clock: now, text: text))
        return .text("")
    }
}
