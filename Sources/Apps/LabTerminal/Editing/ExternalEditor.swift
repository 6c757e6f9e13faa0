import Foundation
import SystemIO

/// The editor that `$VISUAL` or `$EDITOR` names.
enum ExternalEditor {
    /// Opens a temporary file with the text, and returns what the file contains when the editor exits, even with an error.
    ///
    /// - Parameter file: The end of its name, from which editors tell the language. The default is JavaScript.
    static func edit(_ text: String, file: String? = nil) throws(PlainError) -> (code: String, failure: String?) {
        let editor = ["VISUAL", "EDITOR"].compactMap { ProcessInfo.processInfo.environment[$0] }.first { !$0.isEmpty }
        guard let editor else {
            throw PlainError("Set VISUAL or EDITOR to your editor, such as nano, or use :code CODE.")
        }
        let path = FileManager.default.temporaryDirectory.appending(path: "exercise-\(UUID()).\(file ?? "js")").path
        guard
            FileManager.default.createFile(
                atPath: path, contents: Data((text + "\n").utf8), attributes: [.posixPermissions: 0o600])
        else { throw PlainError("Cannot create \(path).") }
        defer { unlink(path) }
        let succeeded = TerminalModes.suspended { ForegroundProgram.run("\(editor) \"$1\"", argument: path) == 0 }
        let failure = "The editor \"\(editor)\" failed, so nothing was run."
        guard let data = FileManager.default.contents(atPath: path) else { throw PlainError(failure) }
        var code = String(decoding: data, as: UTF8.self).replacing("\r\n", with: "\n").trimmingPrefix("\u{FEFF}")
        while code.last?.isNewline == true { code.removeLast() }
        return (String(code), succeeded ? nil : failure)
    }
}
