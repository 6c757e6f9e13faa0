import LabLibrary
import LabViews
import SystemIO
import Wording

/// Phrases that the commands for packs share.
enum PackText {
    /// Such as "1 course and 3 labs".
    static func contents(_ pack: Pack) -> String {
        let counts = [(pack.folder.courseNames().count, "course"), (pack.folder.ids().count, "lab")]
        return listed(counts.filter { $0.0 > 0 }.map { counted($0.0, $0.1) })
    }

    static func size(_ bytes: Int) -> String {
        let kiB = (bytes + 1023) / 1024
        let tenthsOfMiB = (kiB * 10 + 512) / 1024
        return kiB < 1024 ? "\(kiB) KiB" : "\(tenthsOfMiB / 10).\(tenthsOfMiB % 10) MiB"
    }

    static func warn(_ text: String) {
        Console.printError(TerminalText.cleanLine("warning: " + text))
    }
}
