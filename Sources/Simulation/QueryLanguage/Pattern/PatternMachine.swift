import SimKernel

/// Runs a pattern's program over a text with the set of all states that it may be in.
///
/// Takes at most text length times program length, because it never backtracks.
struct PatternMachine {
    private let instructions: [PatternProgram.Instruction]
    private let subject: PatternSubject
    private var threads: [Int] = []
    /// Where each of the `threads` began.
    private var starts: [Int] = []
    /// The threads of the previous position, and the states to visit. They are properties so that their buffers are
    /// reused.
    private var targets: [Int] = []
    private var begins: [Int] = []
    private var pending: [Int] = []
    private var seen: [Int]
    private var stamp = 0
    /// States visited since they were last counted as work.
    private var visited = 0
    private let meter: WorkMeter? = WorkMeter.current
    private static let statesPerUnit = 32

    init(_ program: PatternProgram, _ subject: PatternSubject) {
        instructions = program.instructions
        self.subject = subject
        seen = [Int](repeating: -1, count: instructions.count)
        visited = instructions.count / 16
    }

    /// For each position, whether some match ends there. A backward match runs from right to left.
    static func matchEnds(of program: PatternProgram, in subject: PatternSubject, isBackward: Bool) -> [Bool] {
        let count = subject.scalars.count
        var machine = PatternMachine(program, subject)
        var ends = [Bool](repeating: false, count: count + 1)
        defer { machine.countWork() }
        for done in 0...count {
            guard machine.beginPosition() else { break }
            let position = isBackward ? count - done : done
            machine.targets.append(0)
            for index in machine.targets.indices {
                if machine.follow(machine.targets[index], began: 0, at: position, findsAll: true) != nil {
                    ends[position] = true
                }
            }
            if done < count { machine.step(over: subject.scalars[isBackward ? position - 1 : position]) }
        }
        return ends
    }

    /// The leftmost match. Of several, the one that a backtracking matcher prefers, or any of them with `anyEnd`.
    ///
    /// Threads are in order of preference, so a match ends all later ones (Pike's machine).
    mutating func firstMatch(from start: Int, anyEnd: Bool = false) -> Range<Int>? {
        var best: Range<Int>?
        var position = start
        defer { countWork() }
        let scalars = subject.scalars
        while position <= scalars.count {
            guard beginPosition() else { return nil }
            var found: Range<Int>?
            for index in targets.indices where found == nil {
                found = follow(targets[index], began: begins[index], at: position)
            }
            if found == nil, best == nil { found = follow(0, began: position, at: position) }
            best = found ?? best
            if best != nil, anyEnd || threads.isEmpty { return best }
            if position < scalars.count { step(over: scalars[position]) }
            position += 1
        }
        return best
    }

    /// Makes the threads the targets to follow. False if the limit on work is reached.
    private mutating func beginPosition() -> Bool {
        stamp += 1
        visited += 1
        if visited > 1 << 20 {
            countWork()
            if meter?.isExhausted == true { return false }
        }
        swap(&targets, &threads)
        swap(&begins, &starts)
        threads.removeAll(keepingCapacity: true)
        starts.removeAll(keepingCapacity: true)
        return true
    }

    private mutating func countWork() {
        meter?.spend(visited / Self.statesPerUnit)
        visited = 0
    }

    /// Moves the threads that accept the scalar past it and drops the others.
    private mutating func step(over scalar: UInt32) {
        var kept = 0
        for index in threads.indices {
            guard case .accept(let set) = instructions[threads[index]], set.contains(scalar) else { continue }
            threads[kept] = threads[index] + 1
            starts[kept] = starts[index]
            kept += 1
        }
        threads.removeLast(threads.count - kept)
        starts.removeLast(starts.count - kept)
    }

    /// Adds all states reachable from `target` without consuming a scalar. It stops at a match unless `findsAll` is set.
    private mutating func follow(_ target: Int, began: Int, at position: Int, findsAll: Bool = false) -> Range<Int>? {
        var found: Range<Int>?
        pending.removeAll(keepingCapacity: true)
        pending.append(target)
        while let state = pending.popLast() {
            if seen[state] == stamp { continue }
            seen[state] = stamp
            visited += 1
            switch instructions[state] {
            case .accept:
                threads.append(state)
                starts.append(began)
            case .jump(let next): pending.append(next)
            case .split(let preferred, let other):
                pending.append(other)
                pending.append(preferred)
            case .check(let assertion):
                if subject.holds(assertion, at: position) { pending.append(state + 1) }
            case .lookaround(let number):
                if subject.holds(lookaround: number, at: position) { pending.append(state + 1) }
            case .save, .clear: pending.append(state + 1)
            case .match:
                found = began..<position
                if !findsAll { return found }
            }
        }
        return found
    }
}
