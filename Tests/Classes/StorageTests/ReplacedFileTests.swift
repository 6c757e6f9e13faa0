import Foundation
import LabEngine
import Synchronization
import TestSupport
import Testing

@testable import Storage

@Suite("A progress file that is removed or replaced while it is open")
final class ReplacedFileTests {
    private let folder: URL
    private let file: URL
    private let store: DataStore
    private let attempt: SavedAttempt

    init() throws {
        folder = try temporaryFolder()
        file = folder.appending(path: DataStore.fileName)
        store = try DataStore(folder: folder)
        attempt = try store.begin(Samples.header(), texts: Samples.texts, clock: 1)
    }

    @Test func theRevisionFollowsPeopleAndBackupsButNotInputs() throws {
        let (before, other) = (try #require(store.revision), try DataStore(existing: folder))
        let backup = try Data(contentsOf: file)
        try other.append(Samples.line(1), after: nil, to: attempt)
        _ = try other.addedPerson(learner: "ann", clock: 1)
        #expect(store.revision == before)
        _ = try other.addedPerson(learner: "bob", clock: 1)
        #expect(store.revision != before)
        try FileManager.default.removeItem(at: file)
        #expect(store.revision == nil)
        try backup.write(to: file)
        #expect(store.revision == before)
    }

    @Test("Nothing is read, saved or created until it is back")
    func removed() throws {
        let backup = try Data(contentsOf: file)
        try FileManager.default.removeItem(at: folder)
        let missing = StoreError.missing(path: file.path)
        #expect(throws: missing) { try self.store.learners() }
        #expect(throws: missing) { try self.store.append(Samples.line(1), after: nil, to: self.attempt) }
        #expect(throws: missing) { try DataStore(existing: self.folder) }
        #expect(!FileManager.default.fileExists(atPath: folder.path))

        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        try backup.write(to: file)
        try store.append(Samples.line(1), after: nil, to: attempt)
        #expect(try DataStore(existing: folder).lines(of: attempt) == [Samples.line(1)])
    }

    @Test("A backup is opened and reported once")
    func replaced() throws {
        let log = Mutex<[String]>([])
        store.onReopening { line in log.withLock { $0.append(line) } }
        let backup = try Data(contentsOf: file)
        try store.append(Samples.line(1), after: nil, to: attempt)

        try backup.write(to: file, options: .atomic)
        #expect(try store.lines(of: attempt) == [])
        try store.append(Samples.line(1, input: .hint), after: nil, to: attempt)
        #expect(try DataStore(existing: folder).lines(of: attempt).map(\.input) == [.hint])
        #expect(log.withLock { $0 } == ["\(file.path) was replaced and has been reopened."])
    }
}
