extension Series {
    /// Samples in blocks, which store neither regular times nor repeats of their last value.
    package struct Points: Sendable, Hashable, RandomAccessCollection {
        private static var blockSize: Int { 256 }
        private var blocks: [Block] = []
        private var tail: Block = Block()

        package var startIndex: Int { 0 }
        package var endIndex: Int { blocks.count * Self.blockSize + tail.count }
        package private(set) var last: Point?

        package subscript(position: Int) -> Point {
            let (block, offset) = position.quotientAndRemainder(dividingBy: Self.blockSize)
            return block < blocks.count ? blocks[block][offset] : tail[offset]
        }

        mutating func append(_ point: Point) {
            if tail.count == Self.blockSize { blocks.append(exchange(&tail, with: Block())) }
            tail.append(point)
            last = point
        }
    }

    private struct Block: Sendable, Hashable {
        var count: Int = 0
        var start: Micros = 0
        var step: Micros = 0
        /// The times from the first irregular one on.
        var times: [Micros] = []
        /// The values up to the last change.
        var values: [Double] = []

        subscript(index: Int) -> Point {
            let regular = count - times.count
            let time = index < regular ? start &+ step &* Micros(index) : times[index - regular]
            return Point(time: time, value: values[Swift.min(index, values.count - 1)])
        }

        mutating func append(_ point: Point) {
            if count == 0 { start = point.time }
            if count == 1 { step = point.time &- start }
            if !times.isEmpty || point.time != start &+ step &* Micros(count) { times.append(point.time) }
            if values.last?.bitPattern != point.value.bitPattern {
                while values.count < count { values.append(values[values.count - 1]) }
                values.append(point.value)
            }
            count += 1
        }
    }
}
