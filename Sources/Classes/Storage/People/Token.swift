import Foundation
import LabEngine

/// The secret of a personal link or a session.
package enum Token {
    static let byteCount = 16

    /// 128 random bits, for use in addresses and cookies.
    package static func random() -> String {
        text(of: (0..<byteCount).map { _ in UInt8.random(in: .min ... .max) })
    }

    static func text(of bytes: [UInt8]) -> String {
        Data(bytes).base64EncodedString().replacing("+", with: "-").replacing("/", with: "_")
            .replacing("=", with: "")
    }

    /// What is stored instead of the token.
    package static func hash(_ token: String) -> String { SHA256Text.of(token) }
}
