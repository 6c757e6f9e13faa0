/// The names in a step's `reveal` that are not parts of its scene.
package enum Reveal: String, Sendable, CaseIterable {
    case tasks, clock
    /// The scene takes the place of the picture with `place: scene`.
    case scene
}
