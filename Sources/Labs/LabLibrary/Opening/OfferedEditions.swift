package import LabEngine

/// The editions that class servers have offered, as their store keeps them. They are only used for grading.
package struct OfferedEditions: Sendable {
    package struct Edition: Sendable {
        /// Whether it is the version that the servers offer now.
        let isLoaded: Bool
        /// A function, so that data files are only read when they are needed.
        let texts: @Sendable () -> LogicTexts?

        package init(isLoaded: Bool, texts: @escaping @Sendable () -> LogicTexts?) {
            self.isLoaded = isLoaded
            self.texts = texts
        }
    }

    /// If false, only earlier states of the files in the user's own folder count.
    var isTrusted: Bool
    let editions: @Sendable (_ lab: String) -> [Edition]

    package init(isTrusted: Bool, editions: @escaping @Sendable (_ lab: String) -> [Edition]) {
        self.isTrusted = isTrusted
        self.editions = editions
    }

    /// Bundled labs have relative paths. They never count here, because the program has each release's labs.
    func counts(_ texts: LogicTexts, of lab: String, own: LabsFolder?) -> Bool {
        isTrusted ? texts.path.hasPrefix("/") : texts.path == own?.path(lab + ".md")
    }
}
