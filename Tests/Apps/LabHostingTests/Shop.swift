import Foundation
import LabEngine
import LabFormat
import LabHosting
import LabLibrary
import Storage
import TestSupport

/// A host with one lab, `sample/shop`, and a data folder of its own.
struct Shop {
    let folder: URL
    let store: ProgressStore

    init(text: String = Shop.text) throws {
        folder = FileManager.default.temporaryDirectory.appending(path: "shardlab-\(UUID().uuidString)")
        store = try TestStore.open(folder: folder)
        let topic = folder.appending(path: "labs/sample")
        try FileManager.default.createDirectory(at: topic, withIntermediateDirectories: true)
        try text.write(to: topic.appending(path: "shop.md"), atomically: false, encoding: .utf8)
    }

    func remove() {
        try? FileManager.default.removeItem(at: folder)
    }

    func host(inputs: FairPool = FairPool()) -> LabHost {
        let labs = LabProvider(LabSearchPath(folders: [LabSearchPath(from: folder).folders[0]]), store: store)
        return LabHost(store: store, source: .library(labs), inputs: inputs)
    }

    static func key(_ learner: String = "ann", lab: String = "sample/shop", mode: Mode = .lab) -> AttemptKey {
        AttemptKey(learner: learner, lab: lab, mode: mode)
    }

    static let text = """
        ---
        title: The Shop
        difficulty: beginner
        minutes: 5
        modes: [lab, demo]
        sandbox: { shards: 2 }
        database: shop
        ---

        ## Fill it

        ```step
        minutes: 5
        points: 4
        ```

        ```shell
        db.items.insertOne({ _id: {{1 | a number}} })
        ```

        ```check points=4 "An item"
        db.items.countDocuments() == 1   // There is no item.
        ```
        """
}

extension HostedAttempt {
    /// Runs a command, typed on a page that showed the attempt after `count` inputs.
    @discardableResult
    func run(_ command: String, after count: Int) async throws(HostingError) -> LiveAttempt {
        try await submit([TypedInput(.command(command))], version: PageVersion(number: count))
    }
}

extension LiveAttempt {
    /// What a replay must reproduce, and what the shell has answered.
    var facts: [String] {
        ["\(session.stateHash())", "\(session.points)"]
            + exchanges.map { "\($0.number) \($0.text): \($0.effects)" }
    }
}
