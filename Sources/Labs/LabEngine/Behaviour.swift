import CloudPlatform
import LabFormat
import LabShell
import ShardCluster
import TrafficModel

/// The version of everything that affects the result of a replay.
///
/// It goes up by one whenever a rule of the simulation, the shell or the scoring changes; the golden traces fail until it does.
package enum Behaviour {
    package static let current = 16
}

/// How inputs are interpreted under a behaviour version. A recorded input keeps the meaning that it had when the
/// learner typed it.
struct InputRules: Sendable {
    var behaviour = Behaviour.current

    /// Whether `:undo` passes over commands that changed nothing.
    var undoSkipsReads: Bool { behaviour >= 9 }
    /// Whether a better `:check` adds points to a step that has passed.
    var countsImprovements: Bool { behaviour >= 9 }
    /// Whether a blank or a question refuses a text that cannot be read, instead of taking it as a wrong answer.
    var refusesUnreadable: Bool { behaviour >= 9 }
    /// Whether the answer 21,400 is a number.
    var readsGroupedDigits: Bool { behaviour >= 9 }
    /// Whether only solutions that pass their step set the target value (par) of a goal.
    var parNeedsPassing: Bool { behaviour >= 9 }
    /// Whether `:reveal` also fills the blank.
    var revealFills: Bool { behaviour >= 9 }
    /// Whether answers are compared by value instead of by spelling, and may have a unit.
    var comparesAnswersByValue: Bool { behaviour >= 14 }

    /// Whether a prediction waits for its experiment, and a wrong one is kept instead of being asked again.
    var settlesPredictions: Bool { behaviour >= 14 }
    /// Whether a written answer in another Unicode form, such as with a decomposed é, is a new version.
    var comparesWrittenBytes: Bool { behaviour >= 15 }
    /// The limit that applied to a written answer before `WrittenQuestion.maxCharacters`.
    var maxWrittenBytes: Int? { behaviour < 15 ? 4_000 : nil }
    /// Whether a question that asks for a percentage refuses 0.25, instead of taking it as a wrong answer.
    var refusesFractions: Bool { behaviour >= 15 }
    /// Whether a number is refused instead of wrong if it is right with a decimal comma, or as a fraction of 100.
    var refusesOtherNotations: Bool { behaviour >= 16 }

    var shell: ShellRules {
        var rules = ShellRules(rejectsUnknownOptions: behaviour == 9, undoesAtStepLimit: behaviour >= 10)
        rules.reportsMissingCompensation = behaviour >= 11
        rules.recognisesReadCommands = behaviour >= 11
        rules.isExtended = behaviour >= 14
        rules.discountsDocumentCommands = behaviour >= 14
        rules.undoesAtObjectLimit = behaviour >= 14
        rules.metersNormalization = behaviour >= 14
        rules.listsOnlyShardedCollections = behaviour >= 15
        rules.bindsArguments = behaviour >= 15
        rules.collatesLocaleCompare = behaviour >= 15
        rules.scalesLikeMongosh = behaviour >= 16
        return rules
    }

    /// The rules of the sandbox in which a lab runs.
    func simulation(for lab: Lab) -> SimulationRules {
        var rules = SimulationRules()
        rules.tierModel = behaviour <= 7 || behaviour >= 10 && lab.checksSelfManagedTiers ? .selfManaged : .atlas
        rules.reusesNames = behaviour >= 9
        rules.traffic.reusesTestNames = behaviour >= 9
        rules.traffic.configuresGlobalBalancers = behaviour >= 11
        rules.roundsFigures = behaviour >= 11
        rules.removesMembersByShortName = behaviour >= 11
        rules.largerDiskEndsFullDisk = behaviour >= 11
        rules.traffic.reconfigures = behaviour >= 14
        rules.excludesWaitingFromCPU = behaviour >= 14
        rules.sharesDatabaseConnections = behaviour >= 14
        rules.chargesReadsOfMissingDatabase = behaviour >= 14
        rules.hasDashboardMetrics = behaviour >= 15
        rules.limitsDefaultScaleUp = behaviour >= 15
        rules.faultsReachServers = behaviour >= 15
        rules.traffic.detachesMessages = behaviour >= 16
        rules.traffic.hashesCalls = behaviour >= 16
        rules.traffic.startsErrorsAtZero = behaviour >= 16
        rules.hasEnableShardingRole = behaviour >= 16
        rules.routesReadsByKey = behaviour >= 16
        rules.cluster = ClusterRules(behaviour: behaviour)
        return rules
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
