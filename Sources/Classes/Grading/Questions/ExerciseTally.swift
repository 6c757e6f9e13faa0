package import Classroom
import LabEngine
package import LabFormat
package import Storage

/// The results of a class in an exercise.
package struct ExerciseTally: Sendable {
    package let step: Int
    package let number: Int
    package let title: String
    package fileprivate(set) var solvers: Set<PersonID> = []
    /// The learners who got each feedback, by its Markdown.
    package fileprivate(set) var feedback: [String: Set<PersonID>] = [:]

    package var learnerCount: Int { solvers.union(feedback.values.joined()).count }
}

extension ClassGrader {
    /// In file order. Nothing is replayed.
    package func exerciseTallies(of lab: Lab, attempts: [MemberAttempt]) throws(StoreError) -> [ExerciseTally] {
        var tallies: [ExerciseTally] = []
        for (position, step) in zip(1..., lab.steps) where !step.exercises.isEmpty {
            let mistakes = lab.mistakes(in: step)
            var own = zip(1..., step.exercises).map { ExerciseTally(step: position, number: $0, title: $1.title) }
            for work in attempts where work.isGradedWork && work.isInClass {
                let played = try (rules.playedLab(work.attempt.header) ?? lab).steps(playedIn: work.attempt.header.mode)
                guard let index = played.prefix(work.status.step).firstIndex(where: { $0.id == step.id }) else {
                    continue
                }
                let progress = work.status.steps[index]
                let made = (work.status.mistakes?.entries ?? []).filter { $0.step == index + 1 }
                    .compactMap { mistakes[$0.key]?.filled(with: $0.values) }
                for (number, exercise) in zip(1..., played[index].exercises) {
                    guard let place = own.firstIndex(where: { $0.title == exercise.title }) else { continue }
                    if progress.isPassed || progress.tasks.contains(where: { $0.id == "exercise-\(number)" }) {
                        own[place].solvers.insert(work.person)
                    }
                    // The step's checks judge a function.
                    let tasks = [exercise.title] + (exercise.test == nil ? [] : step.checks.map(\.title))
                    for mistake in made where tasks.contains(mistake.task) {
                        own[place].feedback[mistake.text, default: []].insert(work.person)
                    }
                }
            }
            tallies += own
        }
        return tallies
    }
}
