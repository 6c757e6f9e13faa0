package import LabFormat

/// The combinations of a step's controls.
package struct ControlGrid {
    /// The index of each control's option.
    package typealias Point = [Int]

    package let block: ControlsBlock

    package init(_ block: ControlsBlock) {
        self.block = block
    }

    package var solution: Point { block.controls.map { $0.options.firstIndex(of: $0.solution) ?? 0 } }

    /// The indices of the controls that are sliders.
    package var sliders: [Int] {
        block.controls.indices.filter { if case .slider = block.controls[$0].kind { true } else { false } }
    }

    package func settings(at point: Point) -> TrySettings {
        var settings = TrySettings(defaultsOf: block)
        settings.chosen = zip(block.controls, point).map { $0.options[$1] }
        return settings
    }

    /// A point with each option of a choice, or with each end of a slider.
    package func variations(of point: Point, along control: Int) -> [Point] {
        let count = block.controls[control].options.count
        return (sliders.contains(control) ? [0, count - 1] : Array(0..<count)).map { point.with($0, at: control) }
    }
}

extension [Int] {
    package func with(_ value: Int, at index: Int) -> [Int] {
        var copy: [Int] = self
        copy[index] = value
        return copy
    }
}
