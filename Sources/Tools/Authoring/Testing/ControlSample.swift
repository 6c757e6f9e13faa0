import LabEngine
import LabFormat
import SimKernel

/// The tries of some combinations of a step's controls, all from one state. Each is played once.
struct ControlSample {
    typealias Point = ControlGrid.Point

    let grid: ControlGrid
    private let start: Session
    private var outcomes: [Point: TryOutcome] = [:]
    /// In the order in which they were tried.
    private(set) var points: [Point] = []

    init(_ block: ControlsBlock, from start: Session) {
        grid = ControlGrid(block)
        self.start = start
    }

    /// The result of a point; nil if it is not in the sample.
    subscript(point: Point) -> TryOutcome? { outcomes[point] }

    @discardableResult
    mutating func play(_ point: Point) -> TryOutcome {
        if let known = outcomes[point] { return known }
        let outcome = TryOutcome(of: grid.settings(at: point), from: start, waitsLonger: true)
        outcomes[point] = outcome
        points.append(point)
        return outcome
    }

    /// The points of the sample that differ from one in a single control at most, in the order of its options.
    func line(through point: Point, along control: Int) -> [Point] {
        grid.block.controls[control].options.indices.map { point.with($0, at: control) }.filter { outcomes[$0] != nil }
    }

    /// Varies each control of the solution, and then draws other combinations.
    mutating func fill(isWide: Bool) {
        var generator = Generator(seed: start.identity.seed)
        let counts: [Int] = grid.block.controls.map(\.options.count)
        func drawn() -> Point { counts.map { Int(generator.next() % UInt64($0)) } }
        let usualRefinements = grid.sliders.count > 1 ? 4 : 6
        vary(grid.solution, refinements: isWide ? 10 : usualRefinements)
        if isWide { vary(drawn(), refinements: 6) }
        let size: Int = isWide ? 36 : 12
        for _ in 0..<(size * 8) where points.count < size { play(drawn()) }
    }

    /// Tries each option of each choice, and the ends of each slider with some values between them.
    private mutating func vary(_ point: Point, refinements: Int) {
        play(point)
        for control in grid.block.controls.indices {
            for variation in grid.variations(of: point, along: control) { play(variation) }
            for _ in 0..<refinements {
                guard let option = nextOption(through: point, along: control) else { break }
                play(point.with(option, at: control))
            }
        }
    }

    /// The middle of the widest untried stretch. One in which the verdict changes counts triple, since noise decides there.
    private func nextOption(through point: Point, along control: Int) -> Int? {
        let tried: [Point] = line(through: point, along: control)
        var best: (weight: Int, option: Int)?
        for (low, high) in zip(tried, tried.dropFirst()) {
            let untried: Int = high[control] - low[control] - 1
            let weight: Int = outcomes[low]?.passes == outcomes[high]?.passes ? untried : 3 * untried
            if weight > (best?.weight ?? 0) { best = (weight, (low[control] + high[control]) / 2) }
        }
        return best?.option
    }
}
