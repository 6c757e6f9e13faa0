import Foundation
import LabEngine
import LabFormat
import LabHosting
import LabLibrary
import Storage
import StoreTestSupport
import TestSupport

/// A host with one lab, `sample/shop`, and a data folder of its own.
struct Shop {
    let folder: URL
    let store: DataStore

    init(text: String = SampleLab.shop) throws {
        folder = try temporaryFolder()
        var store = try TestStore.open(folder: folder)
        store.signalLifetimes.runningSeconds = testTimeoutSeconds
        store.signalLifetimes.stopSeconds = testTimeoutSeconds
        self.store = store
        try folder.write(text, to: "labs/sample/shop.md")
    }

    func host(inputs: FairPool = FairPool()) -> LabHost {
        let labs = LabProvider(LabSearchPath(folders: [LabSearchPath(from: folder).folders[0]]), store: store)
        return LabHost(store: store, source: .library(labs), inputs: inputs)
    }

    static func key(_ learner: String = "ann", lab: String = "sample/shop", mode: Mode = .lab) -> AttemptKey {
        AttemptKey(learner: learner, lab: lab, mode: mode)
    }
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
