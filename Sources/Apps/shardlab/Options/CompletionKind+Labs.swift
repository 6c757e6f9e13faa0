import ArgumentParser
import LabLibrary

extension CompletionKind {
    /// Shell completion for lab names, such as `scale-out/overview`.
    static let labs = custom { words, _, _ in searchPath(words).ids().sorted() }

    static let courses = custom { words, _, _ in searchPath(words).courseNames().sorted() }

    static let packs = custom { words, _, _ in
        InstalledPacks.searched(dataPath: value(of: "--data-dir", in: words))[0].entries().map(\.name)
    }

    /// The search path of the command that is being typed.
    private static func searchPath(_ words: [String]) -> LabSearchPath {
        (try? LabSearchPath(labs: value(of: "--labs", in: words), dataPath: value(of: "--data-dir", in: words)))
            ?? .bundled
    }

    private static func value(of option: String, in words: [String]) -> String? {
        if let joined = words.last(where: { $0.hasPrefix(option + "=") }) {
            return String(joined.dropFirst(option.count + 1))
        }
        // Bash makes the equals sign a word of its own.
        return words.drop { $0 != option }.dropFirst().first { $0 != "=" }
    }
}
