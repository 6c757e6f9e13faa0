import LabEngine
import LabFormat

/// Selects the enhancement files that a lab needs.
enum EnhancementChoice {
    /// Whether these files define every named enhancement.
    static func holds(_ files: [LogicTexts.NamedText], all names: Set<String>) -> Bool {
        names.isSubset(of: files.flatMap { ids(in: $0) ?? [] })
    }

    /// Each file that defines a named enhancement that no file before it defines, in order.
    ///
    /// `own`, the file beside the lab, is also included if it cannot be parsed, so that its errors are reported.
    static func needed(
        _ files: [LogicTexts.NamedText], for names: Set<String>, own: String
    ) -> [LogicTexts.NamedText] {
        var missing = names
        return files.filter { file in
            guard let ids = ids(in: file) else { return file.path == own }
            let before = missing.count
            missing.subtract(ids)
            return missing.count < before
        }
    }

    /// Nil if the file cannot be parsed.
    private static func ids(in file: LogicTexts.NamedText) -> [String]? {
        parseEnhancements(bytes: Array(file.text.utf8), path: file.path).file?.enhancements.map(\.id)
    }
}
