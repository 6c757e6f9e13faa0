import TrafficModel
import Wording

/// The size of a service between a − and a +, for a part such as `web.servers` or `db.workers`.
struct SizeStepper: Sendable, Equatable {
    let service: String
    private let countsWorkers: Bool
    private let count: Int

    /// What it takes from the bottom of a tall box, or from the right of a flat one.
    static let height = 30.0
    static let width = 54.0

    static func all(for service: ServiceMapSnapshot.Service) -> [SizeStepper] {
        [
            SizeStepper(service: service.name, countsWorkers: false, count: service.serverCount),
            SizeStepper(service: service.name, countsWorkers: true, count: service.workersPerServer),
        ]
    }

    private var noun: String { countsWorkers ? "worker" : "server" }
    var part: String { "\(service).\(noun)s" }
    var text: String { counted(count, noun) }
    var shortTitle: String { "\(service) \u{D7}\(count)" }

    func draw(in box: Rect, isBelow: Bool, on canvas: Canvas) {
        let y = isBelow ? box.maxY - 18 : box.centre.y
        let minus = Point(isBelow ? box.x + 17 : box.maxX - 44, y)
        let plus = Point(box.maxX - 17, y)
        if isBelow {
            let room = plus.x - minus.x - 24
            let words = TextStyle.small.width(of: text) <= room ? text : "\(count)"
            canvas.text(
                words, at: Point(box.centre.x, y), .small, .text, anchor: .middle, maxWidth: room,
                key: "size-\(service)")
        }
        let limit = countsWorkers ? TrafficService.workerLimit : TrafficService.serverLimit
        for (size, centre) in [(count - 1, minus), (count + 1, plus)] where (1...limit).contains(size) {
            let isPlus = size > count
            let title = isPlus ? "Add a \(noun) to \(service)" : "Remove a \(noun) from \(service)"
            let code: ShellCode =
                countsWorkers
                ? "traffic.configure(\(service), { workers: \(size) })" : "traffic.scale(\(service), \(size))"
            canvas.stepper(
                "\(isPlus ? "plus" : "minus")-\(service)", SceneCommand(title, code), at: centre, isPlus: isPlus)
        }
    }
}
