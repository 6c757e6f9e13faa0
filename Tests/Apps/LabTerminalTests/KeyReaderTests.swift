import Foundation
import Testing

@testable import LabTerminal

@Suite("Keys and pasted text")
struct KeyReaderTests {
    /// The events of bytes that have all arrived at once.
    private func events(_ text: String) throws -> [KeyReader.Event] {
        let pipe = Pipe()
        try pipe.fileHandleForWriting.write(contentsOf: Data(text.utf8))
        try pipe.fileHandleForWriting.close()
        let bytes = InputBuffer(pipe.fileHandleForReading.fileDescriptor)
        var reader = KeyReader(bytes)
        var events: [KeyReader.Event] = []
        while case let event = reader.next(bytes.next), event != .end { events.append(event) }
        withExtendedLifetime(pipe) {}
        return events
    }

    private func characters(_ text: String) -> [KeyReader.Event] { text.unicodeScalars.map { .character($0.value) } }

    @Test(
        "Ctrl and Alt make arrows and Delete act on words",
        arguments: [
            ("[1;5D", LineEdit.wordLeft), ("[1;3D", .wordLeft), ("\u{1B}[D", .wordLeft), ("Od", .wordLeft),
            ("b", .wordLeft), ("[1;5C", .wordRight), ("f", .wordRight), ("[3~", .delete), ("[3;5~", .deleteWord),
        ])
    func words(sequence: String, edit: LineEdit) throws {
        #expect(try events("\u{1B}\(sequence)x") == [.edit(edit)] + characters("x"))
    }

    @Test(
        "Other keys type nothing",
        arguments: ["[5~", "[6;5~", "[2~", "OP", "[15~", "[1;2P", "[Z", "[[A", "[3$", "[99999999999999999999;0~"])
    func unbound(sequence: String) throws {
        #expect(try events("a\u{1B}\(sequence)b") == characters("ab"))
    }

    @Test("Arrows, Home and End become the control keys of the same function")
    func movement() throws {
        let sequences = ["[A", "OB", "[1;2C", "[D", "[1~", "OF"].map { "\u{1B}" + $0 }
        #expect(try events(sequences.joined()) == characters("\u{10}\u{E}\u{6}\u{2}\u{1}\u{5}"))
    }

    @Test("A tab is text if it is pasted, and otherwise the Tab key")
    func tabs() throws {
        #expect(try events("a\tb") == characters("a") + [.edit(.insertTab)] + characters("b"))
        #expect(try events("\u{1B}[200~a\t") == characters("a") + [.edit(.insertTab)])
        #expect(try events("\u{1B}[200~a\u{1B}[201~\t\t") == characters("a\t\t"))
    }

    @Test("UTF-8 and other Alt combinations pass unchanged")
    func unchanged() throws {
        #expect(try events("é漢🙂\u{1B}u") == characters("é漢🙂\u{1B}u"))
    }

    @Test("The marker at the end of a paste is not a further line")
    func pasteEnd() {
        #expect(UpcomingLine(ArraySlice("\u{1B}[201~".utf8)) == .nothing)
        #expect(UpcomingLine(ArraySlice("\t.limit(1)\u{1B}[201~".utf8)) == .continuation)
    }
}
