import Foundation
import GRDB
import LabEngine
import LabFormat
import SQLDatabase
import TestSupport
import Testing

@testable import Storage

@Suite("Progress files of released versions are migrated")
final class MigrationTests {
    private let folder: URL
    private let file: URL

    init() throws {
        folder = try temporaryFolder()
        file = folder.appending(path: DataStore.fileName)
    }

    private func released(_ version: String) throws -> Data {
        return try Data(contentsOf: Checkout.released.appending(path: "\(version)/progress.sqlite"))
    }

    private func rows(_ sql: String) throws -> [GRDB.Row] {
        try DatabaseQueue(path: file.path).read { try GRDB.Row.fetchAll($0, sql: sql) }
    }

    /// The tokens of version 0.2.0, by learner.
    private func releasedLinks() throws -> [String: String] {
        try released("0.2.0").write(to: file)
        return Dictionary(uniqueKeysWithValues: try rows("SELECT learner, token FROM link").map { ($0[0], $0[1]) })
    }

    @Test("Names, seeds and journals stay as they are", arguments: ["0.1.0", "0.1.0+202612230745", "0.2.0"])
    func work(version: String) throws {
        try released(version).write(to: file)
        let queries = [
            "SELECT id, since FROM learner ORDER BY id", "SELECT attempt, n, json FROM line ORDER BY attempt, n",
            "SELECT id, learner, course, lab, mode, seed, practice, behaviour, logic, began FROM attempt ORDER BY id",
        ]
        let before = try queries.map(rows)
        let store = try DataStore(folder: folder)
        #expect(try queries.map(rows) == before)
        #expect(try rows("PRAGMA foreign_key_check").isEmpty)
        let learners = try store.learners()
        #expect(learners.count == before[0].count && learners.allSatisfy { $0.name == $0.id })
        for learner in learners { #expect(try store.person(named: learner.name.uppercased()) != nil) }
        for attempt in try store.summaries().map(\.attempt) {
            #expect(attempt.header.salt == nil && attempt.header.learner == attempt.owner)
        }
    }

    @Test("Stored editions are marked, and keep their hashes", arguments: ["0.6.0", "0.11.0", "0.13.0"])
    func editions(version: String) throws {
        try released(version).write(to: file)
        let store = try DataStore(folder: folder)
        for hash: String in try rows("SELECT hash FROM logic").map({ $0[0] }) {
            let texts = try #require(try store.texts(logic: hash))
            #expect(texts.origin == .before14 && texts.edition?.logic == hash, "\(texts.path)")
        }
        #expect(try rows("SELECT id FROM pack WHERE NOT is_legacy").isEmpty)
    }

    @Test("A roster in Windows-1252 is converted to UTF-8")
    func roster() throws {
        try released("0.13.0").write(to: file)
        let stored = Data(Array("Student,ID,Section\r\nM".utf8) + [0xFC, 0x8F] + Array("ller,1,A".utf8))
        try DatabaseQueue(path: file.path).write { db in
            try db.execute(
                sql: "INSERT INTO roster (class, file_name, content, uploaded) SELECT id, 'a.csv', ?, 1 FROM class",
                arguments: [stored])
        }
        _ = try DataStore(folder: folder)
        let contents: [Data] = try rows("SELECT DISTINCT content FROM roster").map { $0[0] }
        #expect(contents == [Data("Student,ID,Section\r\nMü\u{8F}ller,1,A".utf8)])
    }

    @Test("Links still work, and their tokens are no longer in the folder")
    func links() throws {
        let links = try releasedLinks()
        try #require(links.count == 4)
        let store = try DataStore(folder: folder)
        let files = try FileManager.default.contentsOfDirectory(at: folder, includingPropertiesForKeys: nil)
        let contents = try files.map { try Data(contentsOf: $0) }
        for (name, token) in links {
            #expect(try store.person(withLink: token)?.name == name)
            #expect(contents.allSatisfy { $0.range(of: Data(token.utf8)) == nil })
        }
    }

    @Test("A released link outlasts any number of new links, and ends when it is revoked")
    func keptLink() throws {
        let token = try #require(try releasedLinks()["Ada Lovelace"])
        let store = try DataStore(folder: folder)
        let ada = try store.existingPerson(named: "Ada Lovelace")
        try store.write { db in
            for number in 0...DataStore.maxLinks {
                try DataStore.insertLink("\(number)", for: ada.id, clock: 2_000_000_000, db)
            }
        }
        #expect(try store.person(withLink: token) == ada)
        try store.revokeAccess(of: ada.id)
        #expect(try store.person(withLink: token) == nil)
    }

    @Test("A released backup that is restored under an open store is migrated", arguments: [true, false])
    func restored(inPlace: Bool) throws {
        let store = try DataStore(folder: folder)
        #expect(try store.learners().isEmpty)
        try released("0.2.0").write(to: file, options: inPlace ? [] : .atomic)
        // A file that keeps its inode is only noticed when a query fails.
        if inPlace { _ = try? store.learners() }
        #expect(try store.person(named: "Ada Lovelace") != nil)
    }
}
