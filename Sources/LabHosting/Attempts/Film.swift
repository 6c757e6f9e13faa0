import LabEngine
import LabSandbox
package import LabViews
import SimKernel

/// What happened to a sandbox while an input waited: pictures at regular intervals of virtual time.
package struct Film: Sendable {
    package let frames: [SandboxPicture]
    /// The number of the input that waited.
    package let number: Int

    /// The largest amount of data that a shard holds in it.
    package var largestShardBytes: Int64 { frames.map(\.largestShardBytes).max() ?? 0 }

    /// Bytes in memory, estimated.
    var heldBytes: Int { frames.reduce(0) { $0 + 2_000 + 200 * $1.partCount } }
}

/// Takes the pictures. The length of the wait is unknown, so whenever it has too many it drops every other one
/// and doubles the interval.
final class FilmRecorder {
    private static let maxFrames = 24
    /// There is no film of a sandbox with more ranges and machines, because each picture lists them all.
    private static let maxParts = 4_000
    /// The hash leaves out a few things that pictures show, so a picture is not repeated forever.
    private static let maxRepeats = 15

    private let start: SessionState
    private var frames: [SandboxPicture] = []
    private var interval: Micros = .seconds(1)
    private var next: Micros
    private var isTooLarge = false
    /// The sandbox's hash when two pictures in a row were alike. While it stays the same, the picture is repeated.
    private var stillHash: UInt64?
    private var repeats = 0

    init(_ state: SessionState) {
        start = state
        next = state.now + interval
    }

    func note(_ sandbox: borrowing Sandbox) {
        guard sandbox.now >= next, !isTooLarge else { return }
        if frames.isEmpty { take(start.sandbox) }
        take(sandbox)
        if frames.count > Self.maxFrames {
            frames = frames.enumerated().filter { $0.offset % 2 == 0 }.map(\.element)
            interval = interval + interval
        }
        next = sandbox.now + interval
    }

    private func take(_ sandbox: borrowing Sandbox) {
        guard !isTooLarge else { return }
        let hash = sandbox.contentsHash()
        if let last = frames.last, hash == stillHash, repeats < Self.maxRepeats {
            repeats += 1
            return frames.append(last.at(time: sandbox.now.inSeconds))
        }
        let frame = SandboxPicture(copy sandbox)
        stillHash = frames.last?.isLike(frame) == true ? hash : nil
        repeats = 0
        isTooLarge = frame.partCount > Self.maxParts
        if isTooLarge { frames = [] } else { frames.append(frame) }
    }

    /// Nil if there was nothing to see: the input hardly waited, or nothing changed.
    func film(of number: Int, endingWith state: SessionState) -> Film? {
        guard frames.count > 2 else { return nil }
        let last = SandboxPicture(state.sandbox)
        guard frames.contains(where: { !$0.isLike(last) }) else { return nil }
        return Film(frames: frames.filter { $0.time < last.time } + [last], number: number)
    }
}
