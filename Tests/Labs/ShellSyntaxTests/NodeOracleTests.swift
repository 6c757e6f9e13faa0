import Foundation
import ShellSyntax
import TestSupport
import Testing

/// Everything that the parser accepts, except the shell's own keywords, is JavaScript according to node.
@Suite(.requires("node")) struct NodeOracleTests {
    @Test func acceptedSamplesAreJavaScript() throws {
        let script = """
            const samples = JSON.parse(require('fs').readFileSync(0, 'utf8'));
            samples.forEach((s, i) => { try { new Function(s) } catch (e) { console.log(i + ': ' + s + ': ' + e.message) } });
            console.log('read ' + samples.length);
            """
        let input = String(decoding: try JSONEncoder().encode(acceptedSamples), as: UTF8.self)
        let output = try TestProcess.output(of: ["node", "-e", script], input: input)
        #expect(output == "read \(acceptedSamples.count)\n")
    }
}
