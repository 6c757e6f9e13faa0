import Classroom
import Hummingbird
import LabEngine
import LabFormat
import LabHosting
import Storage

/// Saves a written answer while it is typed. The server does this itself, so that a draft waits for no input.
///
/// The body is the text, and the query names the attempt, the question, and the digest of the text that was edited.
struct DraftRoutes: Sendable {
    private struct Reply: Encodable {
        /// The digest of the text that the server has now.
        let base: String
        /// That text, if it is not the one that was sent.
        var conflict: String?
        let label: String
        let note: String
    }

    private struct TargetKey: Hashable {
        let learner: String
        let lab: String
        let scope: AttemptScope?
        let names: [String?]
    }

    let services: SiteServices
    let labs: LabProvider
    private let targets = BoundedCache<TargetKey, (attempt: SavedAttempt, question: QuestionID)>(lifetime: .seconds(60))

    static let part = "draft"
    private static let otherAttempt = SiteError(.notFound, "This attempt can no longer be changed. Reload the page.")

    func add(to router: SiteRouter) {
        router.post("\(LabAddress.route)/\(Self.part)", for: .signedIn) { try await save($0, $1) }
    }

    private func save(_ request: Request, _ context: SiteContext) async throws -> Response {
        let query: FormFields = request.query
        let answer = TypedAnswer(try await services.forms.text(of: request), fields: query)
        if let problem = WrittenQuestion.problem(inAnswer: answer.fitted) { throw SiteError(.badRequest, problem) }
        let address = try LabAddress(request, context)
        let work: AttemptKey = try address.key(in: context)
        let names = ["attempt", "question", TypedAnswer.stepField, TypedAnswer.askField]
        let key = TargetKey(
            learner: work.learner, lab: work.lab, scope: work.scope,
            names: names.map { query[$0].map { String($0.prefix(200)) } })
        let (attempt, question) = try await targets.value(for: key) {
            try await services.query(for: work.learner) { _ in
                try target(of: answer, attempt: Int64(query["attempt"] ?? "") ?? 0, in: work)
            }
        }
        // The URLs of practice and the demo have no deadlines, so they must not reach graded work.
        if attempt.header.isGraded, address.seed != nil || !address.mode.counts { throw Self.otherAttempt }
        let now: Int64 = WallTime.now()
        var draft = DraftSave(
            answer.fitted, for: question, in: attempt, base: query["base"] ?? "", limits: work.limits, clock: now)
        draft.scope = work.scope
        draft.writer = (
            String((query["writer"] ?? "").filter { $0.isASCII && $0.isHexDigit }.prefix(32)),
            query.number("sequence") ?? 0
        )
        let words = DraftWords(try context.visitor, attempt: attempt.id, isGraded: attempt.header.isGraded, now: now)
        var reply = Reply(base: draft.digest, label: words.label, note: words.note)
        do throws(HostingError) {
            try await services.host.save(draft)
        } catch {
            if case .progress(.changedElsewhere) = error {
                targets.remove(key)
                throw SiteError(.conflict, "The lab has just changed.")
            }
            guard case .progress(.newerAnswer(let text)) = error else { throw error }
            reply = Reply(
                base: AttemptStatus.Written.digest(of: text), conflict: text, label: words.label, note: words.note)
        }
        var response = Response.text(
            try JSONLine.encode(reply), type: "application/json",
            status: reply.conflict == nil ? .ok : .preconditionFailed)
        // A page that was closed meanwhile gets no reply, so the next one learns from this that the text arrived.
        let receipt = Cookie(
            name: "shardlab-draft-\(question)", value: "\(draft.writer.id)-\(draft.writer.sequence)",
            maxAge: 180 * 86_400, secure: context.siteURL.isSecure, httpOnly: false, sameSite: .lax)
        if reply.conflict == nil { response.setCookie(receipt) }
        return response
    }

    private func target(of answer: TypedAnswer, attempt id: Int64, in work: AttemptKey) throws -> (
        attempt: SavedAttempt, question: QuestionID
    ) {
        guard let summary = try labs.store.attempt(id: id, of: work.learner, lab: work.lab, in: work.scope) else {
            throw Self.otherAttempt
        }
        let header: JournalHeader = summary.attempt.header
        guard let lab = try labs.including(work.packs).courseRules.playedLab(header),
            let question = answer.question(in: lab, mode: header.mode, reached: summary.status.step)
        else { throw SiteError(.notFound, "This attempt has no such question. Reload the page.") }
        return (summary.attempt, question)
    }
}

/// Tells a learner whether and when a written answer counts.
struct DraftWords {
    /// Shown once the server has a draft.
    let label: String
    /// Empty unless the answer is late, or its attempt does not count.
    let note: String

    init(_ visitor: Visitor, attempt: Int64?, isGraded: Bool, now: Int64) {
        if isGraded, let notice = visitor.access.uncountedNotice(forAttempt: attempt) {
            label = "Draft saved."
            note = notice
            return
        }
        guard isGraded, let own = visitor.access.learnerEnrolment, own.assignment.isGraded, let due = own.cutoffs.due
        else {
            (label, note) = ("Draft saved. Press Save answer to hand it in.", "")
            return
        }
        let percent: Int = now <= due ? 100 : now <= own.cutoffs.closes ?? due ? own.assignment.latePercent : 0
        label = percent == 100 ? "Draft saved. It is handed in at the deadline." : "Draft saved."
        note =
            switch percent {
            case 100: ""
            case 0: "The deadline has passed, so changes to this answer are not graded."
            default:
                "The due date has passed. If you answered by then, only that text is graded. Otherwise this one counts \(percent)%."
            }
    }
}
