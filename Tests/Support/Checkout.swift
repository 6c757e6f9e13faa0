package import Foundation

/// The folders that tests read from the source tree.
package enum Checkout {
    package static let root = URL(filePath: #filePath)
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()

    /// One folder for each release, with the data that it wrote.
    package static let released = root.appending(path: "Tests/Support/Released")
}
