import Foundation
import LabShell
import TestSupport
import Testing

/// Pure expressions print what node prints.
@Suite(.requires("node")) struct NodeOracleTests {
    @Test func expressionsPrintWhatNodePrints() throws {
        let expected = try answersOfNode()
        try #require(expected.count == pureExpressions.count)
        for (source, answer) in zip(pureExpressions, expected) {
            var bench = Bench()
            #expect(bench.run(source) == answer, "\(source)")
        }
    }

    private func answersOfNode() throws -> [String] {
        let script = """
            const util = require('util'), vm = require('vm');
            const samples = JSON.parse(require('fs').readFileSync(0, 'utf8'));
            process.env.TZ = 'UTC';
            const show = v => typeof v === 'string' ? v : v === undefined ? '' : util.inspect(v, { depth: 6, maxArrayLength: null });
            process.stdout.write(JSON.stringify(samples.map(s => show(vm.runInThisContext('(() => { return eval(' + JSON.stringify(s) + ') })()')))));
            """
        let input = String(decoding: try JSONEncoder().encode(pureExpressions), as: UTF8.self)
        let output = try TestProcess.output(of: ["node", "-e", script], input: input)
        return try JSONDecoder().decode([String].self, from: Data(output.utf8))
    }
}
