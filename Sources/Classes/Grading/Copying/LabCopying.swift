package import Classroom
import LabEngine
package import Storage

/// The signs of copying in one lab of a class, from the fingerprints that its replays have stored.
package struct LabCopying: Sendable {
    package let lab: String
    /// What was compared. The places of the signs refer to it.
    package let work: [ReplayItem]
    package let signs: [CopyingSign]

    /// Sorted by lab. Only one lab's fingerprints are in memory at a time.
    package static func find(among items: [ReplayItem], of classID: ClassID, in classes: ClassStore) throws
        -> [LabCopying]
    {
        try Dictionary(grouping: items, by: \.lab).sorted { $0.key < $1.key }.map {
            try LabCopying(lab: $0, items: $1, classID, classes)
        }
    }

    private init(lab: String, items: [ReplayItem], _ classID: ClassID, _ classes: ClassStore) throws {
        var (attempts, uploads) = ([Int64: ReplayItem](), [Int64: ReplayItem]())
        for item in items {
            switch item {
            case .attempt(let stored, _): attempts[stored.attempt.id] = item
            // An unassigned or excluded file could be paired with its own author.
            case .upload(let upload): if upload.person != nil, upload.decision != false { uploads[upload.id] = item }
            }
        }
        let found =
            try Self.decode(classes.fingerprints(ofAttempts: Array(attempts.keys), in: classID), of: attempts)
            + Self.decode(classes.fingerprints(ofUploads: Array(uploads.keys), in: classID), of: uploads)
        (self.lab, work) = (lab, found.map(\.0))
        signs = CopyingSearch(found.map { (owner: $0.person, fingerprint: $1) }).signs
    }

    /// Skips a fingerprint that cannot be read, which the next verification replaces.
    private static func decode(_ texts: [Int64: String], of items: [Int64: ReplayItem]) -> [(ReplayItem, Fingerprint)] {
        texts.sorted { $0.key < $1.key }.compactMap { id, text in
            guard let item = items[id], let fingerprint = try? JSONLine.decode(Fingerprint.self, from: text) else {
                return nil
            }
            return (item, fingerprint)
        }
    }
}
