import BSON
package import LabSandbox
package import LabShell
import PlatformCore
package import SimKernel

/// What undo restores: the sandbox, the shell's variables, the filled blanks, and the state of the invariants.
package struct SessionState: Sendable {
    var sandboxBox: CopyOnWrite<Sandbox>
    package internal(set) var sandbox: Sandbox {
        _read { yield sandboxBox.value }
        _modify { yield &sandboxBox.value }
    }
    var shellBox: CopyOnWrite<Shell>
    package internal(set) var shell: Shell {
        _read { yield shellBox.value }
        _modify { yield &shellBox.value }
    }
    /// The learner's texts for the step's open blanks, by number.
    package internal(set) var entered: [Int: String] = [:]
    /// Indices of the step's fill blocks whose file has been written.
    var written: Set<Int> = []
    /// Numbers of the step's shown commands that have been run.
    var ranLines: Set<Int> {
        get { historyBox.value.ranLines }
        set { historyBox.value.ranLines = newValue }
    }
    var recentCommands: [Int] {
        get { historyBox.value.recentCommands }
        set { historyBox.value.recentCommands = newValue }
    }
    package internal(set) var tries: TryHistory {
        get { historyBox.value.tries }
        set { historyBox.value.tries = newValue }
    }
    var hasOwnWrites: Bool {
        get { historyBox.value.hasOwnWrites }
        set { historyBox.value.hasOwnWrites = newValue }
    }
    package internal(set) var documents: DocumentGuard {
        get { historyBox.value.documents }
        set { historyBox.value.documents = newValue }
    }
    var historyBox = CopyOnWrite(History())
    package internal(set) var invariants = InvariantMonitor([])
    /// The driver port's connections, oldest first.
    var connections: [ExternalConnection] = []
    /// The shell that runs checks; it has the lab's variables and database and what set-ups declare, but nothing of the
    /// learner's.
    var checker: Shell {
        _read { yield checkerBox.value }
        _modify { yield &checkerBox.value }
    }
    var checkerBox: CopyOnWrite<Shell>

    struct History: Sendable {
        var ranLines: Set<Int> = []
        /// The journal's numbers of the latest commands that have not been undone.
        var recentCommands: [Int] = []
        var actions: [LearnerAction] = []
        /// Whether a command that the step does not show may have changed the sandbox.
        var hasOwnWrites = false
        /// What the step began with, and what its shown commands brought in. Its review leaves these out.
        var labRiskCauses: Set<RiskCause.ID> = []
        /// How many writes with a weak concern the lab's own commands have made in this step.
        var labWeakWrites: Int = 0
        /// When the step's last command began that the learner chose, and that may have changed the sandbox.
        var lastOwnChange: Micros?
        /// Whether the step's last change, other than to documents, was the learner's and not the lab's.
        var isLastChangeOwn = false
        /// `Session.knowsCause`, for the advice of a keep that breaks.
        var knowsCause = false
        var tries = TryHistory()
        /// Whether the last command has run the trials of the step's test.
        var showsTrials = false
        var documents: DocumentGuard = DocumentGuard()
        /// From the first setup of the case to the end of the lab's setups.
        var incident: ClosedRange<Micros> = 0...0
        /// What the sandbox was created with.
        var seed: UInt64 = 0
    }

    package var now: Micros { sandbox.now }
    package var database: String { shell.database }

    /// Hashes the sandbox's state. Shell variables are left out: they affect no verdict except through the sandbox.
    package func stateHash() -> UInt64 { sandbox.stateHash() }

    /// Whether a command since an earlier state did more than read or fail immediately.
    func hasSomethingToUndo(since earlier: SessionState) -> Bool {
        let (calls, before) = (shell.calls, earlier.shell.calls)
        return changes(since: earlier) != nil || calls.possibleWrites != before.possibleWrites
            || (calls != before && hasWaited(since: earlier)) || shell.hasAssigned(since: earlier.shell)
            || !invariants.isUnchanged(since: earlier.invariants) || scenarioChanges != earlier.scenarioChanges
            || shell.testResult != earlier.shell.testResult
    }

    var scenarioChanges: [ScenarioWatch.Change] { shell.scenario?.changes ?? [] }

    /// Whether nothing has changed since an earlier state, even in the background, apart from time for a command's
    /// latency.
    func isUnchanged(since earlier: SessionState) -> Bool {
        !hasWaited(since: earlier) && shell.isUnchanged(since: earlier.shell)
            && sandbox.contentsHash() == earlier.sandbox.contentsHash() && entered == earlier.entered
            && written == earlier.written && invariants.isUnchanged(since: earlier.invariants)
    }

    package func hasWaited(since earlier: SessionState) -> Bool { now - earlier.now >= Micros.seconds(Int64(1)) }

    /// See `Shell.prompt`.
    package func prompt(for input: String? = nil) -> String { shell.prompt(for: input, on: sandbox) }

    package var takesCommandLines: Bool { shell.takesCommandLines(on: sandbox) }

    package func runsAsCommandLine(_ input: String) -> Bool { takesCommandLines && shell.isCommandLine(input) }

    /// The names that may complete the line.
    package func complete(_ line: String) -> [String] {
        shell.complete(line, sandbox: sandbox)
    }
}
