import CloudPlatform
import LabFormat

/// The rules for inputs that a replay of older work turns off, because a released sample needs it.
struct InputRules: Sendable {
    /// The behaviour number under which the current input was recorded.
    var behaviour = Behaviour.current

    /// Whether `:undo` passes over commands that changed nothing. Sample: 0.1.0+202612230745, cam-overview.
    var undoSkipsReads: Bool { behaviour >= 9 }
    /// Whether a better `:check` adds points to a step that has passed. Sample: 0.1.0+202612230745, cam-stress-test.
    var countsImprovements: Bool { behaviour >= 9 }
    /// Whether a sandbox with hosts runs lines such as `mongod --port 27000`. Sample: 0.9.0, hosts/failed-lines.
    var takesCommandLines: Bool { behaviour >= 19 }
    /// Whether hints cost at most half of a step's points. Sample: 0.2.0, patterns-cap.
    var capsHints: Bool { behaviour >= 23 }
    /// Whether a query must also work on copies of documents. Without this, `verify` would doubt earlier passes.
    var testsOnCopies: Bool { behaviour >= 24 }

    /// The rules of the sandbox in which a lab runs.
    func simulation(for lab: Lab) -> SimulationRules {
        SimulationRules(
            behaviour: behaviour, origin: lab.origin.rawValue, checksSelfManagedTiers: lab.checksSelfManagedTiers)
    }
}

extension Lab {
    /// Whether this is scale-up/overview as released in 0.1.0, under any name. Its checks contain the cache sizes of that
    /// release, so it cannot be solved with others.
    fileprivate var checksSelfManagedTiers: Bool {
        database == "scale_test"
            && LabDigest.logic(self, steps: steps.count, id: "scale-up/overview").hasPrefix("6710220757ba")
    }
}
