package import BSON
import Foundation
package import SimKernel

/// What the driver port needs to know after external events have been stored.
package struct ExternalResult: Sendable, Codable {
    package var replies: [ExternalReply]
    /// The connections that the sandbox knows. Any other was closed by an undo or a fault, or belongs to another attempt.
    package var connections: [Int]
    /// How much time should pass before the waiting commands are polled again; nil if there are none.
    package var nextWait: Micros?
    /// Why the events were neither run nor stored; nil if they were.
    package var refusal: String?
}

extension ExternalResult {
    package init(refusal: String) { self.init(replies: [], connections: [], nextWait: nil, refusal: refusal) }
}

package struct ExternalReply: Sendable, Codable {
    package let connection: Int
    private let bson: Data

    package var document: BSONDocument { BSONDocument(uncheckedBytes: Array(bson)) }

    init(_ connection: Int, _ document: BSONDocument) {
        self.connection = connection
        bson = Data(document.bytes)
    }
}
