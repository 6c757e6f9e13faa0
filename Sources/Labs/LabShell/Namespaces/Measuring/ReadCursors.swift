import ShellSyntax

extension Machine {
    /// Replaces each cursor in a value, at any depth, by an array of its remaining documents.
    ///
    /// A cursor may not have sent its query yet, and is gone with the copy of the cluster on which it was opened.
    mutating func readingCursors(in value: Value, at span: SourceSpan) throws(Interruption) -> Value {
        let result = try documents(ifCursor: value, at: span) ?? value
        var pending = [result]
        var seen: Set<Reference> = []
        while let next = pending.popLast() {
            guard case .object(let reference) = next, seen.insert(reference).inserted else { continue }
            switch state.heap[reference] {
            case .array:
                for (index, element) in try elements(of: next, at: span).enumerated() {
                    let read = try documents(ifCursor: element, at: span)
                    if let read { state.heap.withArray(reference) { if index < $0.count { $0[index] = read } } }
                    pending.append(read ?? element)
                }
            case .document:
                for (name, field) in try fields(of: next, at: span) {
                    let read = try documents(ifCursor: field, at: span)
                    if let read { state.heap.withFields(reference) { $0[name] = read } }
                    pending.append(read ?? field)
                }
            default: continue
            }
        }
        return result
    }

    private mutating func documents(ifCursor value: Value, at span: SourceSpan) throws(Interruption) -> Value? {
        guard case .object(let reference) = value, case .cursor = state.heap[reference] else { return nil }
        return try array(remainingDocuments(of: reference, at: span))
    }
}
