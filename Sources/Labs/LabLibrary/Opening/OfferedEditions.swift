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

    let editions: @Sendable (_ lab: String) -> [Edition]

    package init(editions: @escaping @Sendable (_ lab: String) -> [Edition]) {
        self.editions = editions
    }
}
