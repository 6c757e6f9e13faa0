/// Which tasks learners have done, and which solutions they have seen, in the order in which that happened.
struct SeenSolutions {
    enum Event: Equatable {
        case didTask(step: Int)
        case sawSolution(step: Int)
        case practised
    }

    private var log: [(event: Event, learner: Int, lab: Int)] = []

    mutating func add(_ event: Event, of learner: Int, in lab: Int) { log.append((event, learner, lab)) }

    mutating func forgetPractice(of learner: Int, in lab: Int) {
        log.removeAll { $0.event == .practised && $0.learner == learner && $0.lab == lab }
    }

    mutating func merge(_ source: Int, into target: Int) {
        for index in log.indices where log[index].learner == source { log[index].learner = target }
    }

    /// The largest share of the tasks' points that the learner may have. A solution leaves half of a step whose task
    /// they had not done yet, and practice leaves nothing.
    func limit(of learner: Int, in lab: Int) -> Double {
        let events: [Event] = log.filter { $0.learner == learner && $0.lab == lab }.map(\.event)
        let shares: [Double] = (1...Term.stepCount).map { step -> Double in
            let earlier: ArraySlice<Event> = events.prefix { $0 != .didTask(step: step) }
            if earlier.contains(.practised) { return 0 }
            return earlier.contains(.sawSolution(step: step)) ? 0.5 : 1
        }
        return shares.reduce(0, +) / Double(Term.stepCount)
    }
}
