import LabSandbox

extension Machine {
    /// Runs `body` on a copy of a sandbox, which is then discarded. Variables, outputs and id generator state are kept.
    mutating func onCopy(
        of other: Sandbox, isFork: Bool = false, _ body: (inout Machine) throws(Interruption) -> Value
    ) throws(Interruption) -> Value {
        var copy = other
        let (world, isOnCopy, waiting, client) = (world, isOnCopy, waiting, state.client)
        let cursors = state.heap.rememberCursors()
        let spectatedSecond = spectatedSecond
        let spectator = isFork && !isOnCopy ? spectator : nil
        self.spectatedSecond = spectator == nil ? nil : .forkSecond
        spectator?.see(.forkBegan, copy)
        let race = race
        self.race = nil
        self.isOnCopy = true
        self.waiting = WaitRecord()
        defer {
            (self.world, self.isOnCopy, self.waiting) = (world, isOnCopy, waiting)
            self.spectatedSecond = spectatedSecond
            self.race = race
            state.client = client.restored(after: state.client)
            state.heap.restoreCursors(outer: cursors)
        }
        let result = withUnsafeMutablePointer(to: &copy) { pointer -> Result<Value, Interruption> in
            self.world = .sandbox(SandboxPointer(pointer))
            do throws(Interruption) {
                return .success(try body(&self))
            } catch {
                return .failure(error)
            }
        }
        spectator?.see(.forkEnded, copy)
        return try result.get()
    }
}
