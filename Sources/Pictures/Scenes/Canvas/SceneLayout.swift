/// The shape of a scene's picture. Both layouts use the same text sizes, so the narrow one has fewer labels.
package enum SceneLayout: String, Sendable, CaseIterable {
    /// The headlines are to the right of the drawing.
    case wide
    /// For phones, where one unit is about one pixel. The headlines are below the drawing.
    case narrow

    /// The area for the drawing.
    package var bounds: Rect { pick(Rect(0, 0, 720, 300), narrow: Rect(0, 0, 352, 232)) }

    var headlineArea: Rect { pick(Rect(734, 0, 146, 300), narrow: Rect(0, 237, 352, 49)) }

    /// The drawing and the headlines, with a margin.
    var viewBox: Rect { pick(Rect(-4, -4, 888, 308), narrow: Rect(-4, -4, 360, 292)) }

    func pick<Value>(_ wide: Value, narrow: Value) -> Value { self == .wide ? wide : narrow }
}
