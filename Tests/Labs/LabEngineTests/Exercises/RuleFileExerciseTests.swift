import CloudPlatform
import LabFormat
import LabSandbox
import SimKernel
import Testing
import TrafficModel

@testable import LabEngine

@Suite struct RuleFileExerciseTests {
    private static let lab: String = """
        ---
        title: An alert
        sandbox: { shards: 0, prometheus: true }
        ---

        ## Page

        ```shell setup
        traffic.service("web", { time: "20ms" })
        wait("5m")
        prometheus.graph("up")
        ```

        ```exercise file=rules.yml test="prometheus.testRules('rules.yml')" "Write the rule"
        groups: []
        ```

        ```check "It fires"
        const test = prometheus.testRules("rules.yml")
        test.alerts.some(alert => alert.firingAt != null)
          //> if (test.hints.length > 0) {{= test.hints[0]}}
          //> else It does not fire.
        ```

        ```shell solution
        groups: [{ name: a, rules: [{ alert: A, expr: up }] }]
        ```
        """

    private static func session() throws -> Session {
        try Session(Sample.lab(lab), identity: SessionIdentity(lab: "sample/sample", learner: "ann"))
    }

    private static func file(rule: String, group: String = "name: a") -> Input {
        .exercise(1, "groups: [{ \(group), rules: [{ alert: A, \(rule) }] }]")
    }

    @Test(arguments: [
        (file(rule: #"expr: up, annotations: { a: "{{ $value }" }"#), false),
        (file(rule: #"expr: "max_over_time(up[1m] OFFSET -1m)""#), false),
        (file(rule: "expr: up", group: "name: a, interval: 1m"), true), (file(rule: "expr: vector(time())"), true),
    ])
    func aRuleFileIsCheckedAsByPrometheus(input: Input, passes: Bool) throws {
        var session = try Self.session()
        #expect(session.type(input).last?.exerciseResult?.isCorrect == passes)
    }

    @Test(arguments: [
        (
            "histogram_quantile(0.5, up)",
            "histogram_quantile needs the label le. Use the metric that ends in _bucket, and keep the label with sum by (le)."
        ),
        ("up{secret='x'}", "No series matches …\". The labels are instance and job."),
    ])
    func theListOfMistakesHidesOnlyTheLearnersWords(expression: String, listed: String) throws {
        var session = try Self.session()
        let effects = session.type(Self.file(rule: "expr: \"\(expression)\""))
        #expect(session.mistakes(in: effects).map(\.values) == [[listed]])
    }

    @Test func aFileWithAnErrorHasNoGraph() throws {
        var session = try Self.session()
        #expect(session.state.sandbox.platform.traffic.recording?.value.graph != nil)
        session.type(Self.file(rule: "expr: up, for: five"))
        #expect(session.state.sandbox.platform.traffic.recording?.value.graph == nil)
    }
}
