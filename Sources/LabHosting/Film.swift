import LabSandbox
package import LabViews
import SimKernel

/// What happened to a sandbox while an input waited: pictures at even distances of virtual time.
package struct Film: Sendable {
    package let frames: [SandboxPicture]
    /// That of the input that waited.
    package let number: Int

    /// The largest amount of data that a shard holds in it.
    package var largestShardBytes: Int64 { frames.map(\.largestShardBytes).max() ?? 0 }

    /// Bytes in memory, estimated.
    var heldBytes: Int { frames.reduce(0) { $0 + 2_000 + 200 * $1.partCount } }
}

/// Takes the pictures. It does not know how long the input waits, so when it has more than a film needs it drops
/// every other one and looks half as often.
final class FilmRecorder {
    private static let mostFrames = 24
    /// Ranges and machines beyond which there is no film: each picture lists them all.
    private static let mostParts = 4_000

    private let start: Sandbox
    private var frames: [SandboxPicture] = []
    private var interval: Micros = .seconds(1)
    private var next: Micros
    private var isTooLarge = false

    init(_ sandbox: Sandbox) {
        start = sandbox
        next = sandbox.now + interval
    }

    func note(_ sandbox: borrowing Sandbox) {
        guard sandbox.now >= next, !isTooLarge else { return }
        if frames.isEmpty { take(start) }
        take(sandbox)
        if frames.count > Self.mostFrames {
            frames = frames.enumerated().filter { $0.offset % 2 == 0 }.map(\.element)
            interval = interval + interval
        }
        next = sandbox.now + interval
    }

    private func take(_ sandbox: borrowing Sandbox) {
        guard !isTooLarge else { return }
        let frame = SandboxPicture(copy sandbox)
        isTooLarge = frame.partCount > Self.mostParts
        if isTooLarge { frames = [] } else { frames.append(frame) }
    }

    /// Nil if there was nothing to see: the input hardly waited, or nothing changed.
    func film(of number: Int, endingWith sandbox: Sandbox) -> Film? {
        guard frames.count > 2 else { return nil }
        let last = SandboxPicture(sandbox)
        guard frames.contains(where: { !$0.isLike(last) }) else { return nil }
        return Film(frames: frames.filter { $0.time < last.time } + [last], number: number)
    }
}
