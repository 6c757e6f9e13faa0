import LabHosting
import LabViews

/// What happened to the cluster while an input waited.
struct FilmView {
    let film: Film

    /// All frames with their times, for the page's script to play.
    var frames: String {
        let scale = film.largestShardBytes
        let frames = film.frames.map { frame -> Markup in
            """
            <div class="frame" data-time="\(Figure.decimal(frame.time))" data-clock="\(Self.clock(frame))">
              \(frame.markup(scale: scale))
            </div>
            """
        }
        return Markup.lines(frames).source
    }

    private static let maxThumbnails = 6

    /// A row of thumbnails; the page's script replaces it with a player.
    func markup(source: String) -> Markup {
        let count = min(Self.maxThumbnails, film.frames.count)
        let scale = film.largestShardBytes
        let thumbnails = (0..<count).map { index -> Markup in
            let frame = film.frames[index * (film.frames.count - 1) / max(count - 1, 1)]
            return "<li>\(Thumbnail(frame, scale: scale).markup())<span>\(Self.clock(frame))</span></li>"
        }
        return """
            <section id="film" aria-label="What happened during the wait" data-source="\(source)"
              data-version="\(film.number)">
              <ol role="list">\(thumbnails)</ol>
            </section>
            """
    }

    private static func clock(_ frame: SandboxPicture) -> String { Figure.clock(seconds: Int64(frame.time)) }
}

/// A picture as small bars: how much each shard holds, or how busy each machine is.
private struct Thumbnail {
    private let bars: [(share: Double, style: String)]
    private let labels: [String]

    private static let maxBars = 12

    init(_ picture: SandboxPicture, scale: Int64) {
        if let cluster = picture.cluster, cluster.isSharded {
            let shards = cluster.shards.prefix(Self.maxBars)
            bars = shards.map { (Double($0.bytes) / Double(max(scale, 1)), "c-blue") }
            labels = shards.map { "\($0.name) holds \(Figure.bytes($0.bytes))" }
        } else {
            let items = (picture.inventory.groups + picture.members.groups).flatMap(\.items).prefix(Self.maxBars)
            bars = items.map { ($0.share ?? 1, $0.state == .up ? "c-blue" : $0.state == .down ? "c-red" : "c-yellow") }
            labels = items.map { "\($0.name) \($0.facts.first ?? $0.state.rawValue)" }
        }
    }

    func markup() -> Markup {
        let shapes = bars.enumerated().map { row, bar -> Markup in
            let width = min(max(bar.share * 100, 1), 100)
            return #"<rect y="\#(row * 10)" height="8" class="\#(bar.style)" width="\#(px: width)"></rect>"#
        }
        return """
            <svg viewBox="0 0 100 \(max(bars.count, 1) * 10)" preserveAspectRatio="none" role="img"
              aria-label="\(labels.joined(separator: ", "))">\(shapes)</svg>
            """
    }
}
