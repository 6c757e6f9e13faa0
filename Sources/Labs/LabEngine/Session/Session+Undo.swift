extension Session {
    /// Restores the state from before the last `count` inputs that changed it; points, tries and reveals stay.
    mutating func undo(_ count: Int) -> [Effect] {
        guard let earlier = undoHistory.take(count) else {
            let possible = undoHistory.count
            guard possible > 0 else { return [.refused("Nothing to undo in this step.", nil)] }
            return [
                .refused(
                    "Cannot undo \(count) inputs: this step has only \(possible) to undo.", .undo(atMost: possible))
            ]
        }
        state = earlier.state
        state.closeConnections()
        applyRules()
        return [.undone(inputs: earlier.inputs)]
    }
}
