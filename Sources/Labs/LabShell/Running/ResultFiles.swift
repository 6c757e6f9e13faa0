import BSON
import QueryLanguage
package import Signatures

/// The files in which a lab's given code may save a result, such as a verdict.
///
/// If a learner writes one, the lab's code and checks still read what was there before.
package struct ResultFiles: Sendable {
    private let mayHoldResult: @Sendable (String) -> Bool
    fileprivate let hasComputedNames: Bool
    /// The step's exceptions.
    package var allowed: [ScenarioEntry] = []

    /// - Parameter mayHoldResult: Gets a file's name.
    package init(hasComputedNames: Bool, where mayHoldResult: @escaping @Sendable (String) -> Bool) {
        self.hasComputedNames = hasComputedNames
        self.mayHoldResult = mayHoldResult
    }

    fileprivate func protects(_ name: String) -> Bool {
        let isAllowed = allowed.contains { entry in
            ["files", "write"].starts(with: entry.path) && (entry.subject ?? name) == name
        }
        return !isAllowed && mayHoldResult(name)
    }
}

extension Shell {
    /// Nil except in the learner's shell of a lab that has such files.
    package var resultFiles: ResultFiles? {
        get { state.resultFiles }
        set { state.resultFiles = newValue }
    }
}

extension Machine {
    /// Calls a method of `files`, so that the lab does not get what a learner has written to one of its result files.
    mutating func fileCall(_ method: String, _ arguments: [BSONValue], on sandbox: SandboxPointer)
        throws(CommandError) -> BSONValue
    {
        let name = arguments.first?.string ?? ""
        let resultFiles: ResultFiles? = runsLabCode ? nil : state.resultFiles
        let before = sandbox.text(ofFile: name)
        let reply = try watchedCall(method, arguments, on: sandbox)
        let originals = sandbox.originalFiles
        switch method {
        case "files.write":
            guard let resultFiles, resultFiles.protects(name) else {
                sandbox.originalFiles.removeValue(forKey: name)
                return reply
            }
            if !originals.keys.contains(name) { sandbox.originalFiles.updateValue(before, forKey: name) }
            return reply
        case "files.read" where resultFiles == nil && arguments.count == 1:
            guard let original = originals[name] else { return reply }
            guard let text = original else {
                // A given function may be meant to read a file whose name the learner chooses.
                if state.resultFiles?.hasComputedNames == true { return reply }
                throw CommandError.badValue("\(name) does not count, because the lab's code did not write it.")
            }
            return .string(text)
        case "files.list" where resultFiles == nil && arguments.isEmpty:
            let created = originals.filter { $0.value == nil }.keys.map(BSONValue.string)
            let names: [BSONValue] = reply.array ?? []
            return .array(names.filter { !created.contains($0) })
        default: return reply
        }
    }
}
