import HTTPTypes
import Hummingbird
import NIOCore

extension Site {
    /// Sends the form of a roster's preview. Any other answer is returned as it is.
    ///
    /// - Parameter roles: A value for each column, instead of the selected ones.
    func submitRoster(_ page: Answer, roles: [String]? = nil, headers: [String: String]) async throws -> Answer {
        guard let action = page.text(after: "id=\"roster-preview\"", "action=\"", until: "\"") else { return page }
        let selected: [String] = page.body.matches(of: /<option value="(\w*)" selected>/).map { String($0.1) }
        var fields: [(String, String)] = ["name", "content", "shown"].map { field in
            (field, page.hidden(field).replacing("&lt;", with: "<").replacing("&gt;", with: ">"))
        }
        fields += (roles ?? selected).map { ("role", $0) }
        let body = Multipart.body(fields.map { ("name=\"\($0.0)\"", Array($0.1.utf8)) })
        let all = headers.merging(["Content-Type": Multipart.contentType]) { $1 }
        return try await send(.post, action, all, RequestBody(buffer: ByteBuffer(bytes: body)))
    }
}
