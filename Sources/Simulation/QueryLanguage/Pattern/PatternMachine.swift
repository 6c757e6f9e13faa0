import SimKernel

/// Runs a pattern's program over a text with the set of all states that it may be in.
///
/// Takes at most text length times program length, because it never backtracks.
struct PatternMachine {
    private let instructions: [PatternProgram.Instruction]
    private let scalars: [UInt32]
    private var threads: [Int] = []
    /// Where each of the `threads` began.
    private var starts: [Int] = []
    /// The threads of the position before, and the states to visit. They stay here to keep their memory.
    private var targets: [Int] = []
    private var begins: [Int] = []
    private var pending: [Int] = []
    private var seen: [Int]
    private var stamp = 0
    /// States visited since they were last counted as work.
    private var visited = 0
    private let meter: WorkMeter? = WorkMeter.current
    private static let statesPerUnit = 32

    init(_ program: PatternProgram, text: String) {
        self.init(program, scalars: text.scalarValues)
    }

    init(_ program: PatternProgram, scalars: [UInt32]) {
        instructions = program.instructions
        self.scalars = scalars
        seen = [Int](repeating: -1, count: instructions.count)
        visited = instructions.count / 16
    }

    mutating func matches() -> Bool { firstMatch(from: 0, anyEnd: true) != nil }

    /// The leftmost match. Of several, the one that a backtracking matcher prefers, or any of them with `anyEnd`.
    ///
    /// Threads are in order of preference, so a match ends all later ones (Pike's machine).
    mutating func firstMatch(from start: Int, anyEnd: Bool = false) -> Range<Int>? {
        var best: Range<Int>?
        var position = start
        defer { countWork() }
        while position <= scalars.count {
            stamp += 1
            visited += 1
            if visited > 1 << 20 {
                countWork()
                if meter?.isExhausted == true { return nil }
            }
            swap(&targets, &threads)
            swap(&begins, &starts)
            threads.removeAll(keepingCapacity: true)
            starts.removeAll(keepingCapacity: true)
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

    /// Adds all states reachable from `target` without consuming a scalar, up to the first that matches.
    private mutating func follow(_ target: Int, began: Int, at position: Int) -> Range<Int>? {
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
                if holds(assertion, at: position) { pending.append(state + 1) }
            case .save, .clear: pending.append(state + 1)
            case .match: return began..<position
            }
        }
        return nil
    }

    private func holds(_ assertion: PatternNode.Assertion, at position: Int) -> Bool {
        assertion.holds(at: position, in: scalars)
    }
}

extension PatternNode.Assertion {
    func holds(at position: Int, in scalars: [UInt32]) -> Bool {
        func isWord(_ position: Int) -> Bool {
            scalars.indices.contains(position) && PatternNode.CharacterSet.word.contains(scalars[position])
        }
        return switch self {
        case .textStart: position == 0
        case .textEnd: position == scalars.count
        case .lastLineEnd:
            position == scalars.count || (position == scalars.count - 1 && scalars[position] == 0x0A)
        case .lineStart: position == 0 || scalars[position - 1] == 0x0A
        case .lineEnd: position == scalars.count || scalars[position] == 0x0A
        case .wordBoundary: isWord(position - 1) != isWord(position)
        case .noWordBoundary: isWord(position - 1) == isWord(position)
        }
    }
}
