import BSON
package import LabSandbox
import ShardCluster
package import ShellSyntax

/// The outcome of one assertion of a check.
package struct AssertionOutcome: Sendable, Hashable {
    /// The assertion as written in the check.
    package var source: String
    package var holds: Bool
    /// Why it is false: the value of each side, what is missing, or where two values differ.
    package var findings: [String]
    /// Whether its value is `undefined`, as that of an action is.
    package var isUndefined: Bool = false
    /// Whether it is false because of a missing value that an earlier false assertion already reported.
    package var isConsequence = false
    package var hasError = false
    /// The error, if it has no value because the database could not be reached.
    package var outage: String?
}

/// What one run of a check found.
package struct CheckResult: Sendable {
    package let outcomes: [AssertionOutcome]
    /// An entry for each measured expression: nil if it fails or its value is not a finite number.
    package let numbers: [Double?]
    /// The constants that are not functions, as in `total = 7`, if they were asked for.
    package let constants: [String]
}

/// Evaluates check blocks.
package enum CheckRun {
    /// The outcome of each assertion, in order. A check runs on copies of shell and sandbox, so it changes nothing.
    ///
    /// If a `const` fails, every assertion that uses it is false, and its error is the explanation.
    ///
    /// `start` is the sandbox as the step began. `expressions` are evaluated last: they may use the check's constants
    /// but cannot change an outcome.
    package static func evaluate(
        _ script: CheckScript, measuring expressions: [Expression], shell: Shell, sandbox: Sandbox, start: Sandbox,
        limits: ShellLimits = .check, listsConstants: Bool = false, tracker: RunTracker? = nil,
        prelude: CheckPrelude? = nil
    ) -> CheckResult {
        var constants: [String] = []
        var numbers = [Double?](repeating: nil, count: expressions.count)
        var shell = shell
        var sandbox = sandbox
        sandbox.waitsBehindLoads = false
        var outcomes: [AssertionOutcome] = []
        let result = shell.evaluate(on: &sandbox, start: start, limits: limits, isCheck: true) {
            (machine) throws(Interruption) in
            var check = CheckMachine()
            machine.spectator = tracker?.spectator
            if FieldLog.current != nil { machine.fieldTracker = FieldTracker() }
            defer { if let fields = machine.fieldTracker?.fields { FieldLog.current?.add(fields, of: script) } }
            try machine.inNewScope { (machine) throws(Interruption) in
                for (index, line) in script.lines.enumerated() {
                    if outcomes.isEmpty, case .assertion = line { prelude?.save(machine, check, lineCount: index) }
                    let begin = machine.world.now
                    let found = try check.run(line, in: &machine)
                    tracker?.finish(line, found.first, from: begin, to: machine.world.now)
                    outcomes += found
                }
                if listsConstants { constants = check.constantValues(in: &machine) }
                for index in expressions.indices { numbers[index] = try check.number(expressions[index], in: &machine) }
            }
            return .undefined
        }
        if let error = result.error {
            // A limit was exceeded: assertions that were not reached are false.
            for assertion in script.assertions.dropFirst(outcomes.count) {
                outcomes.append(AssertionOutcome(source: assertion.source, holds: false, findings: [error.text]))
            }
        }
        return CheckResult(outcomes: outcomes, numbers: numbers, constants: constants)
    }

    /// Evaluates one expression, such as a goal or a quiz answer, on copies of the shell and the sandbox.
    package static func value(
        of expression: Expression, shell: Shell, sandbox: Sandbox, start: Sandbox
    ) -> ShellResult {
        var shell = shell
        var sandbox = sandbox
        sandbox.waitsBehindLoads = false
        return shell.evaluate(on: &sandbox, start: start, limits: .check) { (machine) throws(Interruption) in
            try machine.evaluate(expression)
        }
    }
}

/// Evaluates the lines of a check, with the constants declared so far.
struct CheckMachine {
    /// The declared constants and the units of their values, for explanations.
    var constants: [(name: String, unit: String?)] = []
    /// Constants that could not be evaluated, and why.
    var failed: [String: String] = [:]
    /// The reasons in `failed` that are outages.
    var outages: Set<String> = []
    private var missing = MissingValues()
    /// Why an action failed. Later lines are not evaluated, because the sandbox is not in the state they expect.
    private var actionFailure: String?

    var hasFailure: Bool { !failed.isEmpty || actionFailure != nil }

    mutating func run(_ line: CheckScript.Line, in machine: inout Machine) throws(Interruption) -> [AssertionOutcome] {
        switch line {
        case .constant(let statement):
            try declare(statement, in: &machine)
            return []
        case .action(let statement):
            if actionFailure == nil { actionFailure = try failure(ofRunning: statement, in: &machine) }
            return []
        case .assertion(let assertion):
            var outcome = try outcome(of: assertion, in: &machine)
            if !outcome.holds { outcome.isConsequence = missing.fails(assertion) }
            return [outcome]
        }
    }

    private func failure(ofRunning action: Statement, in machine: inout Machine) throws(Interruption) -> String? {
        if let reason = reasonOfFailure(in: Set(action.parts.flatMap(\.namesUsed))) { return reason }
        return try machine.reasonOfError { (machine) throws(Interruption) in _ = try machine.run(action) }
    }

    func number(_ expression: Expression, in machine: inout Machine) throws(Interruption) -> Double? {
        guard actionFailure == nil else { return nil }
        guard failed.isEmpty || reasonOfFailure(in: expression.namesUsed) == nil else { return nil }
        var number: Double?
        _ = try machine.reasonOfError { (machine) throws(Interruption) in
            number = try machine.bson(of: try machine.evaluate(expression), at: expression.span).double
        }
        return number?.isFinite == true ? number : nil
    }

    func constantValues(in machine: inout Machine) -> [String] {
        var texts: [String] = []
        for (name, _) in constants {
            guard let value = machine.value(ofConstant: name) else { continue }
            if case .object(let reference) = value, case .function = machine.state.heap[reference] { continue }
            texts.append("\(name) = \(machine.describe(value))")
        }
        return texts + failed.keys.sorted().map { "\($0) has no value" }
    }

    private mutating func declare(_ statement: Statement, in machine: inout Machine) throws(Interruption) {
        guard case .declaration(_, let declarators) = statement.kind else { return }
        for declarator in declarators {
            let names = declarator.pattern.names.map(\.name)
            if let reason = declarator.value.flatMap({ reasonOfFailure(in: $0.namesUsed) }) {
                for name in names { failed[name] = reason }
                missing.declare(names, from: declarator.value, isMissing: true)
                continue
            }
            do {
                let value =
                    try declarator.value.map { (value) throws(Interruption) in try machine.evaluate(value) }
                    ?? .undefined
                try machine.bind(declarator.pattern, to: value, as: .const)
                let unit = declarator.value.flatMap { UnitReader(constants: constants).unit(of: $0) }
                constants += names.map { ($0, unit) }
                missing.declare(names, from: declarator.value, isMissing: value.isNullish)
            } catch {
                let reason = try Explanation.reason(error, in: &machine)
                for name in names { failed[name] = reason }
                if error.isOutage { outages.insert(reason) }
                missing.declare(names, from: declarator.value, isMissing: true)
            }
        }
    }

    /// Why one of the used constants could not be evaluated.
    func reasonOfFailure(in used: Set<String>) -> String? {
        failed.sorted { $0.key < $1.key }.first { used.contains($0.key) }?.value
    }

    private func outcome(
        of assertion: CheckScript.Assertion, in machine: inout Machine
    ) throws(Interruption) -> AssertionOutcome {
        var outcome = AssertionOutcome(source: assertion.source, holds: false, findings: [], hasError: true)
        if let actionFailure {
            outcome.findings = ["an action before it failed: \(actionFailure)"]
            return outcome
        }
        let used = assertion.expression.namesUsed
        for (name, reason) in failed.sorted(by: { $0.key < $1.key }) where used.contains(name) {
            outcome.findings = ["\(name): \(reason)"]
            if outages.contains(reason) { outcome.outage = reason }
            return outcome
        }
        let outerScope = machine.scope
        let outerDepth = machine.depth
        do {
            let explanation = Explanation(constants: constants.filter { used.contains($0.name) })
            let verdict = try explanation.judge(assertion.expression, in: &machine)
            outcome.holds = verdict.holds
            outcome.hasError = false
            outcome.findings = verdict.findings
            outcome.isUndefined = verdict.isUndefined
        } catch {
            machine.scope = outerScope
            machine.depth = outerDepth
            outcome.findings = [try Explanation.reason(error, in: &machine)]
            if error.isOutage { outcome.outage = outcome.findings[0] }
        }
        return outcome
    }
}

extension Interruption {
    /// Whether a server or a primary could not be reached. A server that refuses a command has answered.
    fileprivate var isOutage: Bool {
        guard case .error(let error) = self else { return false }
        return ["MongoNetworkError", "MongoServerSelectionError"].contains(error.name)
            || error.code.map(RetryableErrors.persistentClientCodes.contains) == true
    }
}

extension Machine {
    /// Runs a part of a check, and recovers from its error. Nil if there is none.
    mutating func reasonOfError(in body: (inout Machine) throws(Interruption) -> Void) throws(Interruption) -> String? {
        let outerScope = scope
        let outerDepth = depth
        do {
            try body(&self)
            return nil
        } catch {
            scope = outerScope
            depth = outerDepth
            return try Explanation.reason(error, in: &self)
        }
    }
}
