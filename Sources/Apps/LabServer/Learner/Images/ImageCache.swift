import LabFormat
import LabLibrary
import NIOCore
import Synchronization

/// The images that were sent most recently, by the hash of their content.
final class ImageCache: Sendable {
    private struct State {
        var files: [String: (file: StaticFile, lastUse: Int)] = [:]
        var bytes = 0
        var uses = 0
    }

    static let maxBytes = 64 << 20

    private let maxBytes: Int
    private let state = Mutex(State())

    init(maxBytes: Int = ImageCache.maxBytes) {
        self.maxBytes = maxBytes
    }

    /// May read the file, so it must not be called on a network thread. Nil if the file has changed.
    func file(for image: ImageFile) -> StaticFile? {
        let known = state.withLock { state -> StaticFile? in
            state.uses += 1
            state.files[image.name]?.lastUse = state.uses
            return state.files[image.name]?.file
        }
        if let known { return known }
        guard let bytes = image.bytes() else { return nil }
        let format = image.info.format
        let file = StaticFile(type: format.mediaType, bytes: bytes, isCompressible: format == .svg)
        state.withLock { state in
            guard state.files.updateValue((file, state.uses), forKey: image.name) == nil else { return }
            state.bytes += file.memoryBytes
            while state.bytes > maxBytes, let oldest = state.files.min(by: { $0.value.lastUse < $1.value.lastUse }) {
                state.files[oldest.key] = nil
                state.bytes -= oldest.value.file.memoryBytes
            }
        }
        return file
    }
}
