/// The symbols of a text timeline. Each kind has its own, so none depends on colour.
struct TimelineGlyphs {
    let glyphs: Surface.Glyphs

    private func pick(_ unicode: Character, _ ascii: Character) -> Character { glyphs == .unicode ? unicode : ascii }

    var base: Character { pick("─", "-") }
    var gap: Character { pick("░", ":") }
    var down: Character { pick("▂", "_") }
    var fault: Character { pick("▓", "#") }
    var move: Character { pick("▄", "=") }
    var critical: Character { pick("█", "@") }
    var failed: Character { pick("×", "X") }
    /// Marks of several kinds in one cell.
    var several: Character { pick("✱", "*") }

    func mark(_ kind: TimelinePicture.Mark.Kind) -> Character {
        switch kind {
        case .elected: pick("▲", "^")
        case .lost: pick("✗", "x")
        case .steppedDown: pick("▼", "v")
        case .rollback: pick("↶", "<")
        case .membership: pick("◆", "o")
        case .notice: pick("●", "+")
        }
    }
}

/// A lane as cells of text.
struct TimelineRow {
    let lane: TimelinePicture.Lane
    let picture: TimelinePicture
    let columns: Int
    let glyphs: Surface.Glyphs

    private struct Cell {
        var glyph: Character = " "
        var paint: Paint?
    }

    func text(on surface: Surface) -> String {
        let signs = TimelineGlyphs(glyphs: glyphs)
        var cells = Array(repeating: Cell(), count: columns)
        if lane.group == .elections {
            for index in cells.indices { cells[index] = Cell(glyph: signs.base, paint: .dim) }
        }
        for bar in lane.bars { draw(bar, signs, into: &cells) }
        for (column, kinds) in marks {
            let kind = kinds.count == 1 ? kinds.first : nil
            cells[column] = Cell(
                glyph: kind.map(signs.mark) ?? signs.several, paint: kind == .elected ? .green : .yellow)
        }
        while cells.last?.glyph == " " { cells.removeLast() }
        return runs(cells).map { text, paint in paint.map { surface.paint(text, $0) } ?? text }.joined()
    }

    /// The kinds of marks by column.
    private var marks: [Int: Set<TimelinePicture.Mark.Kind>] {
        lane.marks.reduce(into: [:]) { $0[column($1.time), default: []].insert($1.kind) }
    }

    /// Whether a cell stands for marks of several kinds.
    var hasSeveral: Bool { marks.values.contains { $0.count > 1 } }

    private func column(_ time: Double) -> Int { Int((picture.share(time) * Double(columns - 1)).rounded()) }

    private func draw(_ bar: TimelinePicture.Bar, _ signs: TimelineGlyphs, into cells: inout [Cell]) {
        let start = column(bar.start)
        let end = column(bar.end ?? picture.now)
        let (glyph, paint): (Character, Paint) =
            switch lane.group {
            case .elections: (signs.gap, .red)
            case .members: (signs.down, .red)
            case .faults: (signs.fault, .yellow)
            case .migrations, .events: (signs.move, bar.hasFailed ? .red : .cyan)
            }
        for index in start...max(start, end) { cells[index] = Cell(glyph: glyph, paint: paint) }
        var begin = bar.start
        for phase in bar.phases {
            if phase.isCritical {
                for index in column(begin)...max(column(begin), column(phase.end)) {
                    cells[index] = Cell(glyph: signs.critical, paint: paint)
                }
            }
            begin = phase.end
        }
        if bar.hasFailed { cells[max(start, end)] = Cell(glyph: signs.failed, paint: .red) }
    }

    /// Joins neighbouring cells of one colour.
    private func runs(_ cells: [Cell]) -> [(String, Paint?)] {
        var runs: [(String, Paint?)] = []
        for cell in cells {
            if let last = runs.last, last.1 == cell.paint {
                runs[runs.count - 1].0.append(cell.glyph)
            } else {
                runs.append((String(cell.glyph), cell.paint))
            }
        }
        return runs
    }
}

/// The labelled times of an axis: round ones within the picture's span.
package struct TimelineAxis {
    package let ticks: [Double]

    package init(_ picture: TimelinePicture, maxTicks: Int) {
        let end = picture.start + picture.span
        let scale = ChartScale(covering: picture.start...end, steps: maxTicks, isTime: true)
        let whole = scale.ticks.filter { $0 >= picture.start && $0 <= end && $0 == $0.rounded() }
        ticks = whole.isEmpty ? [picture.start] : whole
    }
}
