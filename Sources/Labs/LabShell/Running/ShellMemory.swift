import ShellSyntax

/// Enforces an input's memory limit, which covers the heap and temporary values.
///
/// `temporaryBytes` follows the call stack. An expression replaces the bytes of its operands by those of its result,
/// and a statement or a call restores the count that it began with. A built-in method therefore only adds what it
/// collects.
extension Machine {
    /// Temporary values up to this size do not count, so that a full sandbox can still be cleaned up.
    private static let freeTemporaryBytes = 32 << 20

    /// Ends the input when the shell's values outgrow the sandbox's memory.
    @inline(__always)
    mutating func checkMemory(at span: SourceSpan? = nil) throws(Interruption) {
        let temporary = max(0, temporaryBytes - Self.freeTemporaryBytes)
        if state.heap.grownBytes + temporary > memoryAllowance { try measureMemory(temporary, at: span) }
    }

    @inline(never)
    private mutating func measureMemory(_ temporary: Int, at span: SourceSpan?) throws(Interruption) {
        try step(state.heap.count / 16, at: span)
        state.heap.measure()
        let used = state.heap.measuredBytes + temporary
        let free = world.memoryForShell - Int64(used)
        guard free > 0 else {
            guard world.simulation != nil else {
                let message = "The shell's values take \(used >> 20) MB, which exceeds its memory limit."
                throw .error(.limit(message, at: span, remedy: "Keep fewer or smaller values."))
            }
            var error = ShellError.limit(
                "The shell's values take \(used >> 20) MB, which exceeds the sandbox's memory limit.", at: span,
                remedy: "The input was undone. Keep fewer or smaller values.")
            error.undoesInput = true
            throw .error(error)
        }
        try step(state.heap.measuredBytes >> 16, at: span)
        memoryAllowance = temporary + max(Int(free / 2), 1 << 20)
    }

    /// Counts memory until the running expression ends.
    @inline(__always)
    mutating func reserve(_ bytes: Int, at span: SourceSpan?) throws(Interruption) {
        temporaryBytes += bytes
        if temporaryBytes > Self.freeTemporaryBytes { try checkMemory(at: span) }
    }

    /// Counts the memory of a list of values until the running expression ends.
    mutating func reserve(values count: Int, at span: SourceSpan?) throws(Interruption) {
        try reserve(count * MemoryLayout<Value>.stride, at: span)
    }

    /// Counts a value that a built-in method collects. The method must keep it as long as it uses `texts`.
    mutating func collect(_ value: Value, _ texts: inout SharedTexts, at span: SourceSpan?) throws(Interruption) {
        if case .string(let text) = value { try reserve(texts.bytes(of: text), at: span) }
    }

    /// Evaluates an expression whose value is not kept, such as the condition of a loop.
    @discardableResult
    mutating func test(_ expression: Expression) throws(Interruption) -> Bool {
        let before = temporaryBytes
        defer { temporaryBytes = before }
        return isTruthy(try evaluate(expression))
    }
}
