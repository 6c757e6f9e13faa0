import LabSandbox
import LabShell
import ShardCluster

/// Earlier states of the current step that undo can restore.
struct UndoHistory: Sendable {
    /// The most states to keep. Beyond it the second-oldest is dropped, so that the start of the step can always be restored.
    static let limit = 200
    /// The memory limit for all saved states, excluding the current one. Beyond it the second-oldest is dropped.
    static let limitBytes = 256 << 20

    private let limitBytes: Int
    private var states: [SessionState] = []
    /// The input that followed each state.
    private(set) var inputs: [String] = []
    /// The bytes that only each state retains.
    private var sizes: [Int] = []

    init(limitBytes: Int = UndoHistory.limitBytes) { self.limitBytes = limitBytes }

    var count: Int { states.count }
    var lastInput: String? { inputs.last }
    var bytes: Int { sizes.reduce(0, +) }

    /// How many inputs to undo to reach the latest state that satisfies `condition`; nil if none does.
    func distance(to condition: (SessionState) -> Bool) -> Int? {
        states.lastIndex(where: condition).map { count - $0 }
    }

    /// Keeps the state from before an input that led to `present`.
    mutating func remember(_ state: SessionState, before present: SessionState, after input: String) {
        if states.count == Self.limit { dropSecondOldest() }
        states.append(state)
        inputs.append(input)
        sizes.append(present.replacedBytes(since: state))
        while bytes > limitBytes, states.count > 2 { dropSecondOldest() }
    }

    /// Adds a further change to the last input.
    mutating func extendLast(from state: SessionState, to present: SessionState) {
        guard let last = states.last, let size = sizes.last else { return }
        // A saved state cannot retain more bytes than its total data size.
        let added: Int = present.replacedBytes(since: state)
        sizes[sizes.count - 1] = max(size, min(size + added, Int(last.sandbox.storedBytes)))
    }

    /// Frees what was written before that state and replaced after it.
    private mutating func dropSecondOldest() {
        states.remove(at: 1)
        inputs.remove(at: 1)
        sizes.remove(at: 1)
        inputs[0] = "all earlier inputs, so the step is back at its start"
    }

    /// Removes the last `count` states; returns the oldest of them and the inputs that are undone by it, the last one first.
    /// Nil if there are fewer.
    mutating func take(_ count: Int) -> (state: SessionState, inputs: [String])? {
        guard count > 0, count <= states.count else { return nil }
        let undone = (states[states.count - count], Array(inputs.suffix(count).reversed()))
        states.removeLast(count)
        inputs.removeLast(count)
        sizes.removeLast(count)
        return undone
    }

    /// Merges everything after the first `count` states into one undoable input.
    mutating func merge(downTo count: Int, as input: String) {
        guard states.count > count + 1 else { return }
        sizes[count] = sizes[count...].reduce(0, +)
        sizes.removeLast(states.count - count - 1)
        inputs.removeLast(states.count - count - 1)
        states.removeLast(states.count - count - 1)
        inputs[count] = input
    }
}

extension SessionState {
    /// Bytes of documents and values that only an earlier state retains, estimated from what was written since.
    fileprivate func replacedBytes(since earlier: SessionState) -> Int {
        let written = sandbox.cluster.writtenBytes - earlier.sandbox.cluster.writtenBytes
        return max(0, Int(written)) + max(0, shell.copiedBytes(since: earlier.shell))
    }
}
