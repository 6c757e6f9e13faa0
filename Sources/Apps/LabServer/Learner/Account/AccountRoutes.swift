import Classroom
import Grading
import Hummingbird
import LabViews
import Storage

/// Signing in with a personal link, signing out, and a person's own settings.
struct AccountRoutes: Sendable {
    enum Outcome: String, FormOutcome {
        case renamed, replaced, invited

        var text: String {
            switch self {
            case .renamed: "Your name has been changed."
            case .replaced: "Your earlier links no longer work. Save the new one below."
            case .invited: "You are signed in. The link that you were sent no longer works, so save the one below."
            }
        }
    }

    /// The values of the form field `do`.
    enum Action: String {
        case rename, link
        case replaceLinks = "replace-links"
        case signOutEverywhere = "sign-out-everywhere"
    }

    let authenticator: Authenticator
    private var services: SiteServices { authenticator.services }

    static let path = "/account"
    static let signOutPath = "/sign-out"
    private static let invalidLink = SiteError(
        .notFound,
        "This link is not valid, or no longer works. Copy the full link, or ask your instructor for a new one.")

    func add(to router: SiteRouter) {
        router.get(PersonalLink.route, for: .anyone) { try await signIn($0, $1) }
        guard !authenticator.isSingleUser else { return }
        router.post(PersonalLink.route, for: .anyone) { try await signIn($0, $1) }
        router.get(Self.path, for: .signedIn) { request, context in
            Response.secretPage(try AccountPage(context).markup(notice: Notice(Outcome.self, in: request)))
        }
        router.post(Self.path, for: .signedIn) { try await change($0, $1) }
        router.get(Self.signOutPath, for: .anyone) { request, context -> Response in
            let next = ReturnPath(in: request.query)
            guard context.knownVisitor != nil else { return .seeOther(next.pathOrHome) }
            return .page(try AccountPage(context).signOut(next: next))
        }
        router.post(Self.signOutPath, for: .anyone) { try await signOut($0, $1) }
    }

    private func signIn(_ request: Request, _ context: SiteContext) async throws -> Response {
        let link = context.parameters.get("token") ?? ""
        guard !authenticator.isSingleUser else { throw Self.invalidLink }
        guard let person = try await services.query({ try $0.progress.person(withLink: link) }) else {
            return try await acceptInvitation(link, request, context)
        }
        // Ask first: otherwise a link from somebody else would silently save this learner's work in the sender's account.
        if request.isReadOnly, let other = context.knownAccount?.person, other.id != person.id {
            return .secretPage(try AccountPage(context).askToSwitch(to: person))
        }
        // Reuse the current session, because people use their link as a bookmark.
        let current = context.knownAccount?.person.id == person.id ? SessionCookie.token(in: request, context) : nil
        let (token, taught) = try await services.query { classes -> (String, [Membership]) in
            let session: String? = current.flatMap { LinkCookie.matches($0) ? nil : $0 }
            let token: String = try session ?? LinkCookie.signIn(person, link: link, in: classes)
            return (token, try classes.memberships(of: person).filter { $0.role > .learner })
        }
        let start = taught.last.map { ClassAddress($0.labClass).path() }
        return .seeOther(
            start ?? (person.isAdministrator ? ClassAddress.list : "/"),
            setting: SessionCookie.holding(token, context))
    }

    /// Only a form uses an invitation up, because mail scanners open the links in a message.
    private func acceptInvitation(_ link: String, _ request: Request, _ context: SiteContext) async throws -> Response {
        if request.isReadOnly {
            guard let person = try await services.query({ try $0.progress.person(withInvitation: link) }) else {
                throw Self.invalidLink
            }
            if let other = context.knownAccount?.person, other.id != person.id {
                return .secretPage(try AccountPage(context).askToSwitch(to: person))
            }
            return .secretPage(AccountPage.invitation(for: person))
        }
        guard let token = try await services.query({ try $0.progress.acceptInvitation(link) }) else {
            throw Self.invalidLink
        }
        var response = Response.seeOther(Self.path, notice: Outcome.invited)
        response.setCookie(SessionCookie.holding(token, context))
        return response
    }

    private func signOut(_ request: Request, _ context: SiteContext) async throws -> Response {
        let next = ReturnPath(in: try await services.forms.fields(of: request))
        if context.knownAccount != nil, let token = SessionCookie.token(in: request, context),
            !LinkCookie.matches(token)
        {
            try await services.query { try $0.progress.endSession(token) }
        }
        return .seeOther(next.pathOrHome, setting: SessionCookie.holding(nil, context))
    }

    private func change(_ request: Request, _ context: SiteContext) async throws -> Response {
        let (fields, person) = (try await services.forms.fields(of: request), try context.account.person.id)
        switch fields["do"].flatMap(Action.init) {
        case .rename: return try await rename(context.account.person, to: fields["name"] ?? "", context)
        case .link:
            let token = SessionCookie.token(in: request, context) ?? ""
            try await services.query { try $0.progress.addLink(toSession: token, clock: WallTime.now()) }
            return .seeOther(Self.path + "#personal-link")
        case .replaceLinks:
            guard fields.isConfirmed else { return .page(try AccountPage(context).askToReplaceLinks()) }
            let token = try await services.query { classes -> String in
                try classes.progress.revokeAccess(of: person)
                return try classes.progress.startSessionWithLink(for: person)
            }
            var response = Response.seeOther(Self.path, notice: Outcome.replaced)
            response.setCookie(SessionCookie.holding(token, context))
            return response
        case .signOutEverywhere:
            guard fields.isConfirmed else { return .page(try AccountPage(context).askToSignOutEverywhere()) }
            try await services.query { try $0.progress.endSessions(of: person) }
            return .seeOther("/", setting: SessionCookie.holding(nil, context))
        case nil: throw SiteError(.badRequest, "Unknown action.")
        }
    }

    private func rename(_ person: Person, to name: String, _ context: SiteContext) async throws -> Response {
        do {
            try await services.query { try $0.changeOwnName(of: person, to: name) }
            return .seeOther(Self.path, notice: Outcome.renamed)
        } catch StoreError.rejected {
            // The store's message is meant for the staff.
            let isValid = LearnerName.normalized(name) != nil
            let problem =
                isValid
                ? "That name is already taken. Add your last name or an initial."
                : "Enter a name of \(LearnerName.limits)."
            var response = Response.secretPage(try AccountPage(context).markup(notice: Notice(problem: problem)))
            response.status = isValid ? .conflict : .badRequest
            return response
        }
    }
}

extension ClassStore {
    /// Renames a person at their own request. A learner keeps their roster entries, and cannot take the name of another
    /// entry, even if that person has not joined. A learner without an entry can correct their name to match one,
    /// but a classmate who has that entry keeps it.
    func changeOwnName(of person: Person, to name: String) throws {
        var kept: [(key: String, person: PersonID, classID: ClassID)] = []
        for classID in try memberships(of: person).filter({ $0.role == .learner }).map(\.labClass.id) {
            guard let index = try IndexedRoster.of(classID, in: self) else { continue }
            let learners = try members(of: classID).filter { $0.role == .learner }
            let matches = Array(
                zip(learners, RosterMatching(index.roster, members: learners, matcher: index.matcher).matches))
            let own = matches.first { $0.0.person.id == person.id }?.1 ?? .missing
            let new: RosterMatch = index.nameMatcher.match(.init(name: LearnerName.normalized(name) ?? ""))
            let named: [Roster.Entry] = if case .ambiguous(let all) = new { all } else { new.entry.map { [$0] } ?? [] }
            if !named.isEmpty, own.entry.map({ !named.contains($0) }) ?? (own == .excluded) {
                throw StoreError.rejected("The roster has somebody else with this name.")
            }
            for (learner, match) in matches {
                guard let entry = match.entry, entry.key != learner.rosterKey else { continue }
                if entry == own.entry || named.contains(entry) { kept.append((entry.key, learner.person.id, classID)) }
            }
        }
        for match in kept { try setRosterKey(match.key, of: match.person, in: match.classID) }
        try progress.rename(person: person.id, to: name)
    }
}
