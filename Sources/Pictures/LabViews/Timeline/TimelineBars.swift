/// Bars by name, in order of first appearance. Open ones are found by their id.
struct TimelineBars<Name: Equatable, ID: Equatable> {
    private var names: [Name] = []
    private var bars: [[TimelinePicture.Bar]] = []
    private var open: [(id: ID, lane: Int, place: Int)] = []

    mutating func begin(_ name: Name, id: ID, at time: Double, text: String) {
        guard !open.contains(where: { $0.id == id }) else { return }
        let lane = names.firstIndex(of: name) ?? names.count
        if lane == names.count {
            names.append(name)
            bars.append([])
        }
        open.append((id, lane, bars[lane].count))
        bars[lane].append(.init(start: time, end: nil, text: text))
    }

    mutating func end(id: ID, at time: Double) {
        guard let known = open.firstIndex(where: { $0.id == id }) else { return }
        let (_, lane, place) = open.remove(at: known)
        let bar = bars[lane][place]
        bars[lane][place] = .init(start: bar.start, end: time, text: bar.text)
    }

    func lanes() -> [(Name, [TimelinePicture.Bar])] { Array(zip(names, bars)) }
}
