import LabEngine
import LabFormat
import LabLibrary
import LabViews

/// What a learner can do after a lab: hand it in, and begin the next one.
struct LabEnd {
    let session: Session
    let library: LabSearchPath
    /// The command line that the lab was started with.
    let call: RunCall
    let allowsSolutions: Bool
    /// Nil unless the attempt is over its assignment's limit.
    let limitNotice: String?

    /// Whether the last input finished the lab, in which case the lines have just been shown.
    var isNew: Bool {
        if session.isFinished, session.journal.lines.last?.record.gaveUp == true { return true }
        let passed = session.journal.lines.suffix(2).map(\.record.passed)
        return session.isFinished && (passed.count < 2 || passed[0] < passed[1])
    }

    func lines(on surface: Surface) -> [String] {
        if session.plan.lab.isPuzzle { return anotherCase(on: surface) }
        if call.step != nil { return cases(on: surface) }
        let isPractice = session.identity.isPractice
        return cases(on: surface) + (isPractice ? [] : submission(on: surface))
            + puzzles(on: surface) + next(on: surface)
    }

    private func submission(on surface: Surface) -> [String] {
        if let limitNotice { return surface.sentence(limitNotice) }
        return surface.invitation(lead: "Submit it with:", call.submission)
    }

    /// The titles of a puzzle's cases would give their answers away.
    private func anotherCase(on surface: Surface) -> [String] {
        guard !session.identity.isPractice else { return [] }
        return submission(on: surface)
            + surface.invitation("Type :another for a new case.", lead: "Later, use:", "\(call.text) --again")
    }

    /// Offers the puzzles on the skills that the lab teaches.
    private func puzzles(on surface: Surface) -> [String] {
        library.puzzles().filter { $0.isPuzzle(after: session.plan.lab.id) }.flatMap { puzzle in
            var offer = call
            offer.lab = puzzle.id
            offer.course = ""
            offer.className = nil
            offer.seed = nil
            if !puzzle.modes.contains(offer.mode) { offer.mode = puzzle.modes.first(where: \.counts) ?? .lab }
            return surface.invitation("Can you do it on your own?", lead: "Try the puzzle:", offer.text)
        }
    }

    /// Names the learner's case, and offers another for practice.
    private func cases(on surface: Surface) -> [String] {
        guard let own = session.plan.labCase else { return [] }
        guard allowsSolutions else {
            return surface.sentence("You can practise the other cases of this lab once its solutions are released.")
        }
        var practice: RunCall = call
        practice.seed = session.seedOfNextCase()
        practice.mode = session.modeOfNextCase
        practice.step = nil
        return ProseView(session, surface: surface).wrapped(own.title, first: "Your case: ", rest: "  ")
            + surface.invitation(lead: "Next case (not graded):", practice.text)
    }

    /// The lab that follows in the course; after its last one, the first new lab of the next course.
    private func next(on surface: Surface) -> [String] {
        guard let (course, later) = self.course(of: session.plan.lab.id) else { return [] }
        let rest = course.labs.map(\.lab.name).drop { $0 != session.plan.lab.id }.dropFirst()
        let optional = rest.prefix(while: course.isOptional).flatMap {
            surface.invitation(lead: "Optional in the course \(course.id):", command(for: $0, in: course))
        }
        guard let lab = rest.first(where: { !course.isOptional($0) }) else {
            return optional + end(of: course, before: later, on: surface)
        }
        return optional + surface.invitation(lead: "Next in the course \(course.id):", command(for: lab, in: course))
    }

    private func command(for lab: String, in course: Course) -> String {
        var next = call
        (next.seed, next.step) = (nil, nil)
        next.lab = lab
        // Name the course, or a lab that is in several courses would continue in another one.
        if call.course.isEmpty, course.modes.contains(session.plan.mode), self.course(of: lab)?.0.id != course.id {
            next.course = course.id
        }
        return next.text
    }

    private func end(of course: Course, before later: Course?, on surface: Surface) -> [String] {
        var next = call
        (next.seed, next.step) = (nil, nil)
        let isFollowed = course.labs.last?.lab.name != session.plan.lab.id
        let end =
            isFollowed
            ? "The course \(course.id) has only optional labs after this one."
            : "This was the last lab of the course \(course.id)."
        guard let following = later,
            let lab = following.requiredLabs.first(where: { !course.contains(lab: $0.lab.name) })
        else { return surface.sentence(end) }
        next.lab = lab.lab.name
        if next.course == course.id { next.course = following.id }
        return surface.invitation(end, lead: "Start the course \(following.id) with:", next.text)
    }

    /// The course that the lab is played in, or else the first that has it; and the course after that. Courses of
    /// puzzles are left out.
    private func course(of lab: String) -> (Course, next: Course?)? {
        let puzzles = Set(library.puzzles().map(\.id))
        for folder in [library.folder(ofCourse: call.course)].compactMap(\.self) + library.folders {
            let courses = library.courses(in: folder).filter { !puzzles.isSuperset(of: $0.labs.map(\.lab.name)) }
            let own = courses.indices.filter { place in
                courses[place].labs.contains { $0.lab.name == lab }
            }
            guard let place = own.first(where: { courses[$0].id == call.course }) ?? own.first else { continue }
            return (courses[place], courses.dropFirst(place + 1).first)
        }
        return nil
    }
}
