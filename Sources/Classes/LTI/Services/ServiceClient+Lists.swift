import Foundation
import SystemIO

/// A column of a platform's gradebook.
package struct LineItem: Sendable, Hashable {
    package let url: String
    package let label: String?
    /// The lab's id, if the column was created through deep linking.
    package let resourceID: String?
    /// Both dates are in seconds since 1970.
    package let opens: Int64?
    package let due: Int64?
}

/// A page of a course's roster.
package struct RosterPage: Sendable {
    package let active: [PlatformMember]
    /// The subjects of the members who are inactive or deleted.
    package let inactive: [String]
}

extension ServiceClient {
    /// The page limit is high because Canvas returns only 10 line items or 50 members per page.
    package static let maxPages = 1_000
    package static let maxMembers = 20_000
    package static let maxLineItems = 2_000
    private static let maxLabelLength = 200

    package func lineItems(at url: String, scope: ServiceScope) throws -> [LineItem] {
        var (items, count): ([LineItem], Int) = ([], 0)
        try forEachPage(at: url, scope: scope, type: "application/vnd.ims.lis.v2.lineitemcontainer+json") { page in
            for item in try Self.list(page, count: &count, limit: Self.maxLineItems, of: "grade columns") {
                guard let url = ServiceClaims.url(item["id"]) else { continue }
                let label: String? = item["label"].string.map {
                    String(String.UnicodeScalarView($0.unicodeScalars.prefix(Self.maxLabelLength)))
                }
                items.append(
                    LineItem(
                        url: url, label: label, resourceID: ServiceClaims.url(item["resourceId"]),
                        opens: item["startDateTime"].string.flatMap(PlatformDate.seconds),
                        due: item["endDateTime"].string.flatMap(PlatformDate.seconds)))
            }
        }
        return items
    }

    /// `body` gets each page as it arrives.
    package func members(at url: String, _ body: (RosterPage) throws -> Void) throws {
        var count = 0
        let type = "application/vnd.ims.lti-nrps.v2.membershipcontainer+json"
        try forEachPage(at: url, scope: .members, type: type) { page in
            var (active, inactive): ([PlatformMember], [String]) = ([], [])
            for member in try Self.list(page["members"], count: &count, limit: Self.maxMembers, of: "members") {
                guard let subject = Self.subject(member["user_id"]) else { continue }
                if ["inactive", "deleted"].contains(member["status"].string?.lowercased()) {
                    inactive.append(subject)
                } else {
                    active.append(PlatformMember(subject: subject, fields: member, roles: member["roles"]))
                }
            }
            try body(RosterPage(active: active, inactive: inactive))
        }
    }

    /// Reads a user id. Some versions of Moodle send a number instead of a string.
    static func subject(_ value: JSON) -> String? {
        value.identifier.flatMap { (1...255).contains($0.utf8.count) ? $0 : nil }
    }

    static func list(_ value: JSON, count: inout Int, limit: Int, of name: String) throws -> [JSON] {
        guard case .array(let elements) = value else {
            throw ServiceError(.failed, "The platform's response is not a list of \(name).")
        }
        count += elements.count
        guard count <= limit else {
            throw ServiceError(.refused(status: nil), "The platform lists more than \(limit) \(name).")
        }
        return elements
    }

    func forEachPage(at first: String, scope: ServiceScope, type: String, _ body: (JSON) throws -> Void) throws {
        var (next, seen): (String?, Set<String>) = (first, [])
        while let url = next {
            guard seen.insert(url).inserted, seen.count <= Self.maxPages else {
                throw ServiceError(.refused(status: nil), "The platform's list has no last page.")
            }
            guard Origin(url) == Origin(first), url.utf8.count <= 4 * ServiceClaims.maxURLBytes else {
                throw ServiceError(.refused(status: nil), "The next page of the platform's list is on another server.")
            }
            let response: HTTPClient.Response = try send(to: url, scope: scope, headers: ["Accept": type])
            try body(response.json)
            next = Self.nextPage(in: response.headers.filter { $0.name == "link" }.map(\.value))
        }
    }

    /// From headers such as `<https://…?page=1>; rel="current", <https://…?page=2>; rel="next"`.
    static func nextPage(in headers: [String]) -> String? {
        for link in headers.flatMap({ $0.split(separator: "<") }) {
            let parts: [Substring] = link.split(separator: ">", maxSplits: 1)
            guard parts.count == 2 else { continue }
            let relations: [[Substring]] = parts[1].lowercased().split(separator: ";").map { parameter in
                parameter.split { " \t=\",".contains($0) }
            }
            if relations.contains(where: { $0.first == "rel" && $0.contains("next") }) { return String(parts[0]) }
        }
        return nil
    }
}
