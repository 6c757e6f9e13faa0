import Foundation
import GRDB
import SQLDatabase
import StoreTestSupport
import TestSupport
import Testing

@testable import Storage

@Suite("Files in a data folder")
final class DataFolderTests {
    private let folder: URL
    private let file: URL
    private let journal: URL

    init() throws {
        folder = try temporaryFolder()
        file = folder.appending(path: DataStore.fileName)
        journal = URL(filePath: ProgressFile.journal(file.path))
    }

    private func mode(_ url: URL) throws -> Int? {
        try (FileManager.default.attributesOfItem(atPath: url.path)[.posixPermissions] as? NSNumber)?.intValue
    }

    /// The modes of the database, its journal and a lock file, after an attempt was started.
    private func modes(in folder: URL) throws -> [Int?] {
        let store = try DataStore(folder: folder)
        _ = try store.lock(store.begin(Samples.header(), texts: Samples.texts, clock: 1))
        return try FileManager.default.contentsOfDirectory(at: folder, includingPropertiesForKeys: nil).map(mode)
    }

    @Test("They are private, and so is a new folder")
    func privateFolder() throws {
        let new = folder.appending(path: "a/b")
        #expect(try modes(in: new) == [0o600, 0o600, 0o600])
        #expect(try mode(new) == 0o700)
    }

    @Test("In a group-writable folder the group shares them")
    func sharedFolder() throws {
        chmod(folder.path, 0o2775)
        #expect(try modes(in: folder) == [0o660, 0o660, 0o660])
    }

    @Test("The modes of earlier versions are corrected", arguments: [(0o755, 0o600), (0o775, 0o660)])
    func earlierModes(folderMode: Int, fileMode: Int) throws {
        chmod(folder.path, 0o755)
        _ = try modes(in: folder)
        for url in [file, journal] { chmod(url.path, 0o644) }
        chmod(folder.path, mode_t(folderMode))
        #expect(try modes(in: folder) == [fileMode, fileMode, fileMode])
    }

    /// Fills the store, and returns the journal that a process killed during a commit would leave.
    private func hotJournal() throws -> Data {
        let store = try DataStore(folder: folder)
        let attempt = try store.begin(Samples.header(), texts: Samples.texts, clock: 1)
        for n in 1...200 { try store.append(Samples.line(n), after: n == 1 ? nil : Samples.line(n - 1), to: attempt) }
        var bytes = Data()
        try store.sqlite!.inDatabase { db in
            // Without syncs the journal is valid from the start.
            try db.execute(sql: "PRAGMA synchronous = OFF; BEGIN; DELETE FROM line WHERE n > 100")
            bytes = try Data(contentsOf: journal)
            try db.rollback()
        }
        try store.sqlite!.close()
        return bytes
    }

    @Test("The journal of a file that was moved away is not rolled back into a new one")
    func orphanedJournal() throws {
        try hotJournal().write(to: journal)
        try FileManager.default.removeItem(at: file)
        #expect(try DataStore(folder: folder).summaries().isEmpty)
        #expect(
            try DataStore(folder: folder).read { try String.fetchOne($0, sql: "PRAGMA integrity_check") } == "ok")
    }

    @Test("A journal restores its own file, and a backup that it does not match is reported")
    func restoredBackup() throws {
        try DataStore(folder: folder).sqlite!.close()
        let backup = try Data(contentsOf: file)
        let hot = try hotJournal()
        try hot.write(to: journal)
        #expect(try DataStore(folder: folder).summaries().map(\.inputs) == [200])
        try backup.write(to: file)
        try hot.write(to: journal)
        // The first attempt uses up the journal.
        for _ in 1...2 {
            let error = #expect(throws: StoreError.self) { try DataStore(folder: self.folder) }
            #expect(error?.description.contains("Delete progress.sqlite-journal and restore a backup") == true)
        }
        #expect(throws: StoreError.self) { try StoreSnapshot(.folder(self.folder.path)) }
        try backup.write(to: file)
        #expect(try DataStore(folder: folder).summaries().isEmpty)
        #expect(!FileManager.default.fileExists(atPath: file.path + "-unchecked"))
    }

    @Test("The waits for another program's lock do not add up")
    func busyTimeout() {
        let start: ContinuousClock.Instant = .now
        let (soon, later) = (start + .seconds(10), start + .seconds(40))
        #expect([start, soon, later].map { BusyTimeout().remainingSeconds(since: start, now: $0) } == [30, 20, 1])
        #expect([soon, later].map { BusyTimeout(lastExpiry: start).remainingSeconds(since: $0, now: $0) } == [1, 30])
    }
}
