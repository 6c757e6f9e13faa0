/// What a shell keeps from one input to the next.
struct ShellState: Sendable {
    var heap = Heap()
    /// The scope of the learner's variables.
    var globals: Reference
    /// A cache of built-in objects, so that they keep their identity.
    var builtins: [String: Reference] = [:]
    var random = RandomSequence()
    var client: ClientState
    var exits = ExitRequests()
    /// Constants that only the lab's own code can read.
    var secrets: [String: String] = [:]
    /// See `Shell.hidesCause`.
    var hidesCause = false
    /// See `Shell.logsWrites`.
    var logsWrites = true
    /// In a fixed scenario, the globals that the lab's own code has declared, and the functions among them.
    var labNames: Set<String> = []
    var labFunctions: [String: Reference] = [:]
    var given: GivenVariables = GivenVariables()
    /// See `Shell.resultFiles`.
    var resultFiles: ResultFiles?

    init(database: String) {
        client = ClientState(database: database)
        globals = heap.allocate(.scope(Scope(isFunction: true)))
        heap.settle()
    }

    var roots: [Reference] {
        var roots = [globals, client.iterated, client.test?.function].compactMap(\.self)
        roots += builtins.values
        roots += labFunctions.values
        return roots + given.roots + client.listeners.roots
    }

    /// Frees objects that no variable can reach.
    mutating func reclaim() {
        heap.reclaim(roots: roots)
        heap.measureIfUncertain()
    }
}

/// Counts the calls of `quit`. A terminal compares the count before and after an input, so a replay never makes it
/// exit.
package struct ExitRequests: Sendable {
    private var count = 0
    private var lastCode: Int32 = 0

    mutating func record(code: Int32) {
        count += 1
        lastCode = code
    }

    /// The code that was passed to `quit` since an earlier value; nil if it was not called.
    package func code(since earlier: ExitRequests) -> Int32? { count > earlier.count ? lastCode : nil }
}
