import ArgumentParser
import LabLibrary

extension CompletionKind {
    /// A shell completes the names of labs, such as `scale-out/overview`.
    static let labs = custom { _, _, _ in Set(LabSearchPath.current.folders.flatMap { $0.ids() }).sorted() }
}
