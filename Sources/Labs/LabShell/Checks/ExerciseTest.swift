package import BSON
package import ShellSyntax

/// The lab's function that tests an exercise. What it has last returned is the value of `testResult`.
///
/// It is recognised by its identity, so a learner's function of the same name gives no result.
struct ExerciseTest: Sendable {
    let function: Reference?
    /// Nil until a call has returned, and after one has failed.
    var result: BSONValue?
}

extension Shell {
    /// Forgets the last result, and records those of the function that this test calls.
    ///
    /// - Parameter test: Nil if the step has no such exercise.
    package mutating func recordResults(ofTest test: Program?) {
        state.client.test = test.map { ExerciseTest(function: $0.calledName.flatMap(labFunction)) }
    }

    package var testResult: BSONValue? {
        get { state.client.test?.result }
        set { state.client.test?.result = newValue }
    }

    private func labFunction(_ name: String) -> Reference? {
        if let function = state.labFunctions[name] { return function }
        guard case .scope(let scope) = state.heap[state.globals], let position = scope.position(of: name),
            case .object(let reference) = scope.bindings[position].value,
            case .function(let closure) = state.heap[reference], closure.isLabCode
        else { return nil }
        return reference
    }
}

extension Machine {
    /// Nil for any name but `testResult`, and in a step without a test.
    mutating func testResult(named name: String) -> Value? {
        guard name == Program.testResultName, let test = state.client.test else { return nil }
        return state.heap.value(of: test.result ?? .null)
    }

    /// Makes a call of the exercise's test, and records its value. The prompt shows only the value's `summary`, if it
    /// has one.
    mutating func recordingTestResult(_ call: (inout Machine) throws(Interruption) -> Value) throws(Interruption)
        -> Value
    {
        var result: BSONValue?
        let wasInTest = isInExerciseTest
        isInExerciseTest = true
        defer {
            isInExerciseTest = wasInTest
            state.client.test?.result = result
        }
        let value = try call(&self)
        result = value.isNullish ? .null : try? bson(of: value, at: nil)
        if case .object(let reference) = value, let summary = result?.document?["summary"]?.string {
            captions[reference] = summary
        }
        return value
    }
}
