import Foundation
import HTTPTypes
package import Hummingbird
import LabEngine
package import LabHosting
import NIOCore
import Progress

/// The site: its addresses, and what each of them answers.
package struct LabSite: Sendable {
    private let configuration: SiteConfiguration
    private let host: LabHost
    private let visitors: Visitors
    /// Seconds in which a form must arrive.
    private let uploadSeconds: Double

    /// Bytes of a form: the longest input, of which each byte may be escaped.
    private static let longestForm = 3 * Journal.inputLimitBytes + 4_096

    package init(_ configuration: SiteConfiguration, host: LabHost, uploadSeconds: Double = 30) {
        self.configuration = configuration
        self.host = host
        self.uploadSeconds = uploadSeconds
        visitors = Visitors(configuration.admission, host: host)
    }

    package func router() -> Router<BasicRequestContext> {
        let router = Router(context: BasicRequestContext.self, options: .autoGenerateHeadEndpoints)
        router.add(
            middleware: Gatekeeper(
                hosts: HostRule(names: configuration.hostNames, allowsAddresses: configuration.allowsAddresses)))
        router.get("/") { request, _ in try await catalogue(request) }
        router.post("/name") { request, _ in try await join(request) }
        router.get("/me/:token") { request, context in try await comeBack(request, context) }
        addLabs(to: router)
        return router
    }

    /// The labs' pages and the files that they load.
    func addLabs(to router: Router<BasicRequestContext>) {
        router.get("/files/:name") { _, context in try file(context) }
        router.get("/labs/:topic/:name") { request, context in try await lab(request, context) }
        router.post("/labs/:topic/:name") { request, context in try await act(request, context) }
        router.get("/labs/:topic/:name/film") { request, context in try await film(request, context) }
        router.get("/labs/:topic/:name/complete") { request, context in try await complete(request, context) }
        router.get("/labs/:topic/:name/output") { request, context in try await output(request, context) }
    }

    // MARK: Learners

    private func catalogue(_ request: Request) async throws -> Response {
        guard let learner = try await visitors.learner(of: request) else {
            return .page(JoinPage.markup(isOwner: configuration.admission == .owner))
        }
        let (store, catalogue) = (host.store, configuration.catalogue)
        let link = visitors.personalLink(of: request)
        let page = await host.pool.run(for: learner) {
            Result { () throws(ProgressError) in
                let standing = try store.summaries(learner: learner)
                var page = CataloguePage(catalogue: catalogue(), learner: learner, attempts: standing)
                page.personalLink = link
                return page.markup()
            }
        }
        do {
            return .page(try page.get())
        } catch {
            throw SiteError(.serviceUnavailable, error.description)
        }
    }

    private func join(_ request: Request) async throws -> Response {
        let fields = try await form(request)
        let name = fields["name"] ?? ""
        do {
            var response = Response.seeOther("/")
            if let cookie = try await visitors.join(name, of: request) { response.headers[.setCookie] = cookie }
            return response
        } catch let error as SiteError {
            let page = JoinPage.markup(isOwner: configuration.admission == .owner, name: name, problem: error.text)
            return .page(page, status: error.status)
        }
    }

    private func comeBack(_ request: Request, _ context: BasicRequestContext) async throws -> Response {
        let token = context.parameters.get("token") ?? ""
        let learner = configuration.admission == .links ? try await visitors.learner(withToken: token) : nil
        guard learner != nil else {
            throw SiteError(.notFound, "This link is nobody's. Copy it whole, or ask for it again.")
        }
        var response = Response.seeOther("/")
        response.headers[.setCookie] = Visitors.cookie(token, for: request)
        return response
    }

    private func file(_ context: BasicRequestContext) throws -> Response {
        guard let file = PageFiles.all[context.parameters.get("name") ?? ""] else {
            throw SiteError(.notFound, "There is no such file.")
        }
        return Response(
            status: .ok, headers: [.contentType: file.type, .cacheControl: "public, max-age=31536000, immutable"],
            body: ResponseBody(byteBuffer: ByteBuffer(bytes: file.bytes)))
    }

    // MARK: Labs

    private func attempt(
        _ request: Request, _ context: BasicRequestContext
    ) async throws -> (LabAddress, HostedAttempt) {
        guard let learner = try await visitors.learner(of: request) else {
            throw SiteError(.unauthorized, "Give your name on the first page, or open your personal link.")
        }
        let address = try LabAddress(request, context)
        let key = address.key(learner)
        // A course's rules depend on what is stored.
        let refusal = configuration.refusal
        if !key.course.isEmpty, let reason = await host.pool.run(for: learner, { refusal(key) }) {
            throw SiteError(.forbidden, reason)
        }
        return (address, host.attempt(key))
    }

    private func lab(_ request: Request, _ context: BasicRequestContext) async throws -> Response {
        let (address, attempt) = try await attempt(request, context)
        let step = request.query.number("step")
        let showsGoal = request.query["show"] == "goal" && LabPage.showsGoal(in: address.mode)
        do throws(HostingError) {
            let view = try await attempt.view()
            let goal = showsGoal ? try await attempt.solved() : nil
            return await page(view.live, address, attempt, for: request) { page in
                page.running = view.running
                page.shownStep = step
                page.goal = goal
            }
        } catch {
            if case .attempt(.offersReplay(let offer)) = error {
                return .page(MessagePage.replay(offer.description, at: address.path()), status: .ok)
            }
            throw SiteError(error)
        }
    }

    /// Draws a lab's page, with what `change` adds to it.
    private func page(
        _ live: LiveAttempt, _ address: LabAddress, _ attempt: HostedAttempt, for request: Request,
        status: HTTPResponse.Status = .ok, change: @escaping @Sendable (inout LabPage) -> Void
    ) async -> Response {
        let (learner, catalogue) = (attempt.key.learner, configuration.catalogue)
        let link = visitors.personalLink(of: request)
        let markup = await host.pool.run(for: learner) {
            var page = LabPage(
                live: live, address: address, learner: learner, next: catalogue().next(after: address.lab))
            page.personalLink = link
            change(&page)
            return page.markup()
        }
        return .page(markup, status: status)
    }

    private func act(_ request: Request, _ context: BasicRequestContext) async throws -> Response {
        let (address, attempt) = try await attempt(request, context)
        let fields = try await form(request)
        // A script on the page takes the new page at once; a browser without it is sent there.
        let isFetched = request.headers[Self.fetched] != nil
        do throws(HostingError) {
            let action = LabAction(fields: fields, attempt: attempt, look: configuration.look)
            let aside = try await action.perform()
            guard isFetched || aside != nil else { return .seeOther(address.path() + action.place) }
            return await page(try await attempt.view().live, address, attempt, for: request) { $0.aside = aside }
        } catch {
            let live: LiveAttempt
            switch error {
            case .stale(let present), .noCopy(let present): live = present
            case .noLab, .attempt: throw SiteError(error)
            case .busy, .notOnCopy, .refused, .forbidden, .progress:
                guard let present = try? await attempt.view().live else { throw SiteError(error) }
                live = present
            }
            return await page(live, address, attempt, for: request, status: SiteError(error).status) { page in
                page.problem = error.text
            }
        }
    }

    private static let fetched = HTTPField.Name("X-Fetched")!

    private func film(_ request: Request, _ context: BasicRequestContext) async throws -> Response {
        let frames = try await read(request, context) { live in
            (live.trial?.film ?? live.film).map { FilmView(film: $0).frames }
        }
        guard let frames else { throw SiteError(.notFound, "The last input waited for nothing.") }
        return .page(frames)
    }

    private func complete(_ request: Request, _ context: BasicRequestContext) async throws -> Response {
        let line = request.query["line"] ?? ""
        let fitting = try await read(request, context) { live in
            let session = live.trial?.session ?? live.session
            let word = LineCompletion.lastWord(of: line)
            let words = word.isEmpty && line.last != "." ? [] : session.completions(of: line)
            return Set(words.filter { $0.hasPrefix(word) && $0 != word }).sorted().prefix(Self.mostCompletions)
        }
        return .text(try JSONLine.encode(Array(fitting)), type: "application/json")
    }

    private static let mostCompletions = 50

    /// An output that is too long for the page.
    private func output(_ request: Request, _ context: BasicRequestContext) async throws -> Response {
        let number = request.query.number("n")
        let exchange = try await read(request, context) { live in
            (live.trial?.exchanges ?? live.exchanges).last { $0.number == number }
        }
        guard let exchange else { throw SiteError(.notFound, "This output is gone. Run the command again.") }
        let texts = exchange.effects.compactMap { if case .output(let text, _) = $0 { text } else { nil } }
        return .text(texts.joined(separator: "\n"))
    }

    /// Computes something from the attempt that a request means.
    private func read<Result: Sendable>(
        _ request: Request, _ context: BasicRequestContext, _ body: @escaping @Sendable (LiveAttempt) -> Result
    ) async throws -> Result {
        let (_, attempt) = try await attempt(request, context)
        do throws(HostingError) {
            return try await attempt.read { body($0.live) }
        } catch {
            throw SiteError(error)
        }
    }

    // MARK: Forms

    private func form(_ request: Request) async throws -> FormFields {
        let body = request.body
        do {
            let text = try await Deadline.within(seconds: uploadSeconds) { try await Self.text(of: body) }
            if let text { return FormFields(text) }
        } catch is Deadline.Passed {
            throw SiteError(.requestTimeout, "The form did not arrive in time. Send it again.")
        }
        throw SiteError(
            .contentTooLarge, "An input has at most \(Journal.inputLimitBytes >> 10) KiB. Go back and give it in parts."
        )
    }

    /// Nil if it is too long. It is read to its end even then, since browsers show no answer before they have sent all.
    private static func text(of body: RequestBody) async throws -> String? {
        var text = ByteBuffer()
        var isTooLong = false
        for try await part in body {
            isTooLong = isTooLong || text.readableBytes + part.readableBytes > longestForm
            if isTooLong { text.clear() } else { text.writeImmutableBuffer(part) }
        }
        return isTooLong ? nil : String(buffer: text)
    }
}
