extension Canvas {
    /// A plus or a minus in a circle.
    func roundButton(at centre: Point, isPlus: Bool) {
        circle(centre, radius: 12, .outline, .rule)
        let across = Path.line(centre.moved(-5, 0), centre.moved(5, 0))
        stroke(isPlus ? across + .line(centre.moved(0, -5), centre.moved(0, 5)) : across, .text)
    }
}
