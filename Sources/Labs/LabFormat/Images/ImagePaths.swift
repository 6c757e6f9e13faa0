extension Lab {
    /// The images that its texts name, each once, relative to its folder.
    package var imagePaths: [String] { texts.imagePaths }
}

extension Enhancement {
    package var imagePaths: [String] { texts.imagePaths }
}

extension EnhancementFile {
    package var imagePaths: [String] { texts.imagePaths }
}

extension Course {
    package var imagePaths: [String] { texts.imagePaths }
}

extension [LabText] {
    /// Sorted, so that lint and the pages agree on which images exceed the limits.
    var imagePaths: [String] {
        Set(flatMap(\.images).compactMap { LabImage.path(of: $0.destination) }).sorted()
    }
}
