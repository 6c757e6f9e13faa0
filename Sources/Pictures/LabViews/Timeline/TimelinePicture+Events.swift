extension TimelinePicture {
    /// An event with its time, name and text.
    package struct Event: Sendable, Hashable {
        /// Seconds of virtual time.
        package let time: Double
        package let name: String
        package let text: String

        package init(time: Double, name: String, text: String) {
            self.time = time
            self.name = name
            self.text = text
        }
    }

    /// Overlapping marks are drawn as one, so there may be many.
    private static let maxEvents = 20_000

    /// Adds one lane per event name, in order of first appearance.
    package func adding(_ events: [Event], now: Double) -> TimelinePicture {
        var names: [String] = []
        var marks: [[Mark]] = []
        for event in events {
            let place = names.firstIndex(of: event.name) ?? names.count
            if place == names.count {
                names.append(event.name)
                marks.append([])
            }
            marks[place].append(Mark(time: event.time, kind: .notice, text: event.text))
        }
        return TimelinePicture(
            lanes: lanes + zip(names, marks).map { Lane(.events, $0, marks: $1) }, now: max(now, self.now),
            maxItems: Self.maxItems + Self.maxEvents)
    }
}
