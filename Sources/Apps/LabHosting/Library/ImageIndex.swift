import LabLibrary
import Synchronization

/// Caches the names and sizes of the images of each lab or course, until its text or one of the files changes.
final class ImageIndex<Text: Equatable & Sendable>: Sendable {
    /// Has its own lock, so a class that opens a lab together reads its images once and blocks no other lab.
    private final class Entry: Sendable {
        let state = Mutex<(text: Text, images: LabImages)?>(nil)
    }

    private let entries = Mutex<[String: Entry]>([:])

    /// `id` must be that of a listed lab or course, which bounds the cache.
    func images(of text: Text, id: String, read: () -> LabImages) -> LabImages {
        let entry = entries.withLock { entries -> Entry in
            let entry = entries[id] ?? Entry()
            entries[id] = entry
            return entry
        }
        return entry.state.withLock { state in
            if let state, state.text == text, state.images.isUnchangedOnDisk { return state.images }
            let images = read()
            state = (text, images)
            return images
        }
    }
}
