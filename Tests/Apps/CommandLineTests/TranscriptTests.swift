import Foundation
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("Exact transcripts of the command line")
    struct TranscriptTests {
        @Test("The output matches the transcript", arguments: Recording.names(in: "Transcripts"))
        func transcript(name: String) throws {
            let file = Recording.url(name, in: "Transcripts")
            var transcript = try Transcript(try Recording.read(file))
            let shardlab = try Shardlab()
            for lab in transcript.labs { try shardlab.copyLabs(lab) }
            try #require(!transcript.calls.isEmpty)
            var holds = true
            for (index, call) in transcript.calls.enumerated() {
                let result = try shardlab(call.arguments, input: call.input)
                #expect(result.status == call.status, "\(call.written[0])\n\(result.error)")
                holds = holds && result.status == call.status
                let seen = Transcript.lines(result, in: shardlab.folder.path)
                for part in call.parts {
                    let isThere = seen.contains { $0.contains(part) }
                    #expect(isThere, "\(call.written[0]) does not show: \(part)")
                    holds = holds && isThere
                }
                let isClean = (result.output + result.error).unicodeScalars.allSatisfy(Self.isHarmless)
                #expect(isClean, "\(call.written[0]) writes control characters")
                holds = holds && isClean
                if !Golden.isRecording { expect(seen, call) }
                transcript.calls[index].recorded = seen
            }
            if Golden.isRecording, holds { try Data(transcript.text.utf8).write(to: file) }
        }

        @Test("There are transcripts")
        func some() {
            #expect(Recording.names(in: "Transcripts").count >= 8)
        }

        private func expect(_ seen: [String], _ call: Transcript.Call) {
            guard seen != call.recorded else { return }
            let place = zip(seen, call.recorded).firstIndex { $0 != $1 } ?? min(seen.count, call.recorded.count)
            func line(_ lines: [String]) -> String { place < lines.count ? lines[place] : "(end)" }
            Issue.record(
                "\(call.written[0])\noutput line \(place + 1)\nis:  \(line(seen))\nwas: \(line(call.recorded))")
        }

        /// Excludes characters that move a terminal's cursor, set its title or reverse the text direction.
        static func isHarmless(_ scalar: Unicode.Scalar) -> Bool {
            switch scalar.value {
            case 0x0A: true
            case 0..<0x20, 0x7F...0x9F, 0x202A...0x202E, 0x2066...0x2069: false
            default: true
            }
        }
    }
}

extension Sequence {
    fileprivate func firstIndex(where holds: (Element) -> Bool) -> Int? {
        for (index, element) in enumerated() where holds(element) { return index }
        return nil
    }
}
