import Classroom
import Foundation
import Grading
import HTTPTypes
import Hummingbird
import LabServer
import SystemIO

/// A roster's file, from an upload or from the form of its preview.
///
/// The preview carries the file in a hidden field, so that nothing is stored before the instructor has seen it.
struct RosterUpload: Sendable {
    enum Field {
        static let name: String = "name"
        /// The file in Base64.
        static let content: String = "content"
        /// Each column's role, in the order of the columns.
        static let role: String = "role"
        /// The roles with which the preview has listed the people; see `text(of:)`.
        static let shown: String = "shown"
    }

    /// It is in the URL, because the size limit must be known before the form is read.
    private static let previewParameter: String = "previewed"

    private let name: String
    private let bytes: [UInt8]
    /// The preview's form; nil for a new upload.
    private let fields: FormFields?

    init(_ request: Request, forms: FormReader) async throws {
        let isPreviewed = request.query[Self.previewParameter] != nil
        let form = try await forms.upload(of: request, maxBytes: isPreviewed ? 2 * Roster.maxBytes : Roster.maxBytes)
        if isPreviewed, let name = form.fields[Field.name],
            let content = Data(base64Encoded: form.fields[Field.content] ?? "")
        {
            self.name = name
            bytes = Array(content)
            fields = form.fields
        } else if let file = form.files.first {
            name = file.name
            bytes = file.bytes
            fields = nil
        } else {
            throw SiteError(.badRequest, "Choose a file to upload.")
        }
    }

    static func text(of roles: [ColumnRole?]) -> String { roles.map { $0?.rawValue ?? "" }.joined(separator: ",") }

    /// Stores the roster if the instructor has confirmed the people that were shown, and otherwise shows them.
    ///
    /// - Parameters:
    ///   - route: The part of the class's path that has received the upload.
    ///   - back: The path of the page with the upload form.
    /// - Throws: `SiteError` for a file that is not a table. The stored roster then stays.
    func respond(
        for membership: Membership, at route: String, back: String, notice: some FormOutcome, in classes: ClassStore,
        clock: Int64
    ) throws -> Response {
        do {
            let table = try RosterTable(bytes: bytes, name: name)
            let roles = try roles(in: table)
            let chosen = table.choosing(roles)
            let file = RosterFile(
                name: name, bytes: roles == table.roles ? bytes : Array(chosen.csv.utf8), uploaded: clock)
            if chosen.missingColumn == nil, fields?[Field.shown] == Self.text(of: roles) {
                try classes.replaceRoster(with: file, of: membership.labClass.id)
                return .seeOther(back, notice: notice)
            }
            let page = RosterPreviewPage(
                membership: membership, name: name, bytes: bytes, table: table, roles: roles,
                missingColumn: chosen.missingColumn, roster: chosen.missingColumn == nil ? try Roster(file) : nil,
                isChanged: fields != nil,
                action: ClassAddress(membership.labClass).path(route, [(Self.previewParameter, "1")]), back: back)
            return .page(page.html)
        } catch let error as PlainError {
            throw SiteError(.badRequest, error.message)
        }
    }

    private func roles(in table: RosterTable) throws -> [ColumnRole?] {
        guard let values = fields?.all(Field.role) else { return table.roles }
        guard values.count == table.titles.count else {
            throw SiteError(.badRequest, "The form is not valid. Upload the file again.")
        }
        return values.map { ColumnRole(rawValue: $0) }
    }
}
