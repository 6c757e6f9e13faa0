import CEditLine
import Foundation
import LabViews
import SystemIO

/// A learner's line, edited with libedit: arrows, history kept over runs, completion with Tab.
final class LineEditor: LineSource {
    /// Returns completions of a line's last word.
    typealias Completion = (String) -> [String]

    private static let historyLines: Int32 = 2_000

    private let editor: OpaquePointer
    private let past: OpaquePointer
    /// Nil if typed lines are not kept.
    private let historyPath: String?
    private let bytes = ArrivingBytes(STDIN_FILENO)
    private var prompt = strdup("")
    private var promptWidth = 0
    private var signals: SignalWatch?
    private let surface: () -> Surface
    private let complete: Completion

    var isTyped: Bool { true }

    /// Nil if libedit does not support the terminal.
    init?(historyPath: String?, surface: @escaping () -> Surface, complete: @escaping Completion) {
        Self.useUTF8()
        TypeAhead.hide()
        guard let editor = shardlab_el_open("shardlab"), let past = history_init() else {
            TypeAhead.show()
            return nil
        }
        self.editor = editor
        self.past = past
        self.historyPath = historyPath
        self.surface = surface
        self.complete = complete
        _ = shardlab_el_set_data(editor, Unmanaged.passUnretained(self).toOpaque())
        _ = shardlab_history_keep(past, Self.historyLines)
        if let historyPath { _ = shardlab_history_load(past, historyPath) }
        configure()
    }

    deinit {
        el_end(editor)
        history_end(past)
        free(prompt)
        TypeAhead.show()
    }

    private func configure() {
        _ = shardlab_el_set_prompt(editor) { editor in LineEditor.owner(of: editor)?.prompt }
        _ = shardlab_el_set_emacs(editor)
        _ = shardlab_el_set_history(editor, past)
        _ = shardlab_el_set_reader(editor) { editor, character in
            LineEditor.owner(of: editor)?.read(into: character) ?? 0
        }
        _ = shardlab_el_add(editor, "shardlab-complete", "Complete the word") { editor, _ in
            LineEditor.owner(of: editor)?.completeWord() ?? UInt8(CC_ERROR)
        }
        _ = shardlab_el_bind(editor, "\t", "shardlab-complete")
        _ = shardlab_el_bind(editor, "^R", "em-inc-search-prev")
    }

    func next(prompt: String) throws -> InputLine {
        free(self.prompt)
        self.prompt = strdup(coloured(prompt))
        promptWidth = TextWidth.of(prompt)
        let signals = SignalWatch(size: true)
        self.signals = signals
        defer { signals.end() }
        el_resize(editor)
        var count: Int32 = 0
        guard let line = el_gets(editor, &count), count > 0 else {
            guard signals.wasInterrupted else { return .end }
            el_reset(editor)
            bytes.drop()
            try Console.write("^C\n")
            return .interrupted
        }
        var text = String(decoding: UnsafeRawBufferPointer(start: line, count: strlen(line)), as: UTF8.self)
        if text.hasSuffix("\n") { text.removeLast() }
        return .text(text)
    }

    func upcoming() -> UpcomingLine { UpcomingLine(bytes.arrived(within: UpcomingLine.pasteGapMs)) }

    /// An input of several lines is one entry with its line ends, so that it can be recalled as a whole.
    func remember(_ input: String) {
        _ = shardlab_history_add(past, input)
        if let historyPath { _ = shardlab_history_save(past, historyPath) }
    }

    private func coloured(_ prompt: String) -> String {
        guard surface().hasColour else { return prompt }
        return "\u{1}\u{1B}[1;36m\u{1}\(prompt)\u{1}\u{1B}[0m\u{1}"
    }

    private static func owner(of editor: OpaquePointer?) -> LineEditor? {
        guard let editor, let data = shardlab_el_data(editor) else { return nil }
        return Unmanaged<LineEditor>.fromOpaque(data).takeUnretainedValue()
    }

    /// Inserts the candidates' common prefix; if there is none, lists them.
    private func completeWord() -> UInt8 {
        let choice = CompletionChoice(line: lineToCursor, candidates: complete(lineToCursor))
        if !choice.addition.isEmpty {
            return el_insertstr(editor, choice.addition) == 0 ? UInt8(CC_REFRESH) : UInt8(CC_ERROR)
        }
        guard choice.candidates.count > 1 else { return UInt8(CC_ERROR) }
        try? Console.write("\n" + choice.listing(width: surface().width).joined(separator: "\n") + "\n")
        return UInt8(CC_REDISPLAY)
    }

    private var lineToCursor: String {
        guard let info = el_line(editor) else { return "" }
        let length = info.pointee.cursor - info.pointee.buffer
        return String(decoding: UnsafeRawBufferPointer(start: info.pointee.buffer, count: length), as: UTF8.self)
    }

    /// libedit takes the terminal's encoding from the locale.
    private static func useUTF8() {
        setlocale(LC_CTYPE, "")
        guard String(cString: nl_langinfo(Int32(CODESET))) != "UTF-8" else { return }
        setlocale(LC_CTYPE, "C.UTF-8")
    }
}

/// The characters that libedit asks for, and what signals do meanwhile.
extension LineEditor {
    /// Returns 1 for a character, 0 at the end of the input, and -1 after Control-C.
    private func read(into character: UnsafeMutablePointer<wchar_t>?) -> Int32 {
        var code: wchar_t = 0
        var following = 0
        repeat {
            let byte: UInt8
            switch nextByte() {
            case .byte(let next): byte = next
            case .interrupted: return -1
            case .end: return 0
            }
            if following > 0 {
                code = code << 6 | wchar_t(byte & 0x3F)
                following -= 1
            } else if byte < 0x80 {
                code = wchar_t(byte)
            } else {
                // Leading ones tell the length; a lone following byte has one, and no character has more than four.
                following = (~byte).leadingZeroBitCount - 1
                code = (1...3).contains(following) ? wchar_t(byte & (0x3F >> following)) : 0xFFFD
                if code == 0xFFFD { following = 0 }
            }
        } while following > 0
        character?.pointee = code
        return 1
    }

    private func nextByte() -> ArrivingBytes.Reading {
        while true {
            let reading = bytes.next()
            guard reading == .interrupted, let signals, !signals.wasInterrupted else { return reading }
            if signals.takeResumed() {
                redraw(above: 0)
            } else if signals.takeResized() {
                redraw(above: rowsAboveCursor)
            }
        }
    }

    /// Draws prompt and line again in the present width, and edits on.
    private func redraw(above rows: Int) {
        el_resize(editor)
        _ = shardlab_el_prepare(editor)
        try? Console.write("\r" + (rows > 0 ? "\u{1B}[\(rows)A" : "") + "\u{1B}[J")
        _ = shardlab_el_refresh(editor)
    }

    /// How far the terminal has moved the cursor below the prompt's row by breaking the line.
    private var rowsAboveCursor: Int {
        let width = surface().width
        let lines = lineToCursor.split(separator: "\n", omittingEmptySubsequences: false).map { TextWidth.of($0) }
        let widths = [promptWidth + lines[0]] + lines.dropFirst()
        return widths.dropLast().reduce(0) { $0 + max($1 - 1, 0) / width + 1 } + (widths.last ?? 0) / width
    }
}
