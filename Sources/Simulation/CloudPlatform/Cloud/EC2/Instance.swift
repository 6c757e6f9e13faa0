import BSON
package import SimKernel

/// An EC2 instance.
package struct Instance: Sendable {
    package enum State: String, Sendable {
        case pending, running
        case shuttingDown = "shutting-down"
        case terminated
    }

    package let id: String
    package let type: InstanceType
    package let imageID: String
    package let region: Region
    package let securityGroup: String
    package let address: CIDRBlock
    package let launched: Micros
    package var tags: [(key: String, value: String)]
    package var state: State = .pending

    /// The Name tag, which the console shows as the instance's name.
    package var name: String? { tag("Name") }

    package func tag(_ key: String) -> String? {
        tags.first { $0.key == key }?.value
    }

    mutating func setTag(_ key: String, _ value: String) {
        if let index = tags.firstIndex(where: { $0.key == key }) {
            tags[index].value = value
        } else {
            tags.append((key, value))
        }
    }

    func hasIDOrName(_ idOrName: String) -> Bool {
        id == idOrName || name == idOrName
    }

    var document: BSONDocument {
        var tagged = BSONDocument()
        for tag in tags where tag.key != "Name" { tagged.append(tag.key, .string(tag.value)) }
        var document: BSONDocument = ["instanceId": .string(id)]
        document.append("name", name.map { .string($0) } ?? .null)
        document.append("instanceType", .string(type.name))
        document.append("imageId", .string(imageID))
        document.append("region", .string(region.name))
        document.append("state", .string(state.rawValue))
        document.append("publicIpAddress", state == .terminated ? .null : .string(address.addressText))
        document.append("securityGroup", .string(securityGroup))
        document.append("launchTime", .date(VirtualDate.ms(launched)))
        document.append("tags", .document(tagged))
        return document
    }
}

/// An EC2 instance type, with the properties that affect a load generator.
package struct InstanceType: Sendable, Hashable {
    package let name: String
    /// The time to build and send a document, relative to proof 07's m4.xlarge.
    package let clientFactor: Double

    package static let all: [InstanceType] = [
        InstanceType(name: "t3.micro", clientFactor: 1.6),
        InstanceType(name: "t3.medium", clientFactor: 1.3),
        InstanceType(name: "m4.large", clientFactor: 1.1),
        InstanceType(name: "m4.xlarge", clientFactor: 1),
        InstanceType(name: "m4.2xlarge", clientFactor: 1),
        InstanceType(name: "m5.large", clientFactor: 0.9),
        InstanceType(name: "m5.xlarge", clientFactor: 0.8),
        InstanceType(name: "m5.2xlarge", clientFactor: 0.8),
        InstanceType(name: "c5.xlarge", clientFactor: 0.7),
    ]

    package static func named(_ name: String) -> InstanceType? {
        all.first { $0.name == name }
    }
}
