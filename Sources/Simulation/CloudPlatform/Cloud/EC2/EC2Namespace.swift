import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import Signatures

private let group = Parameter.string("group")
private let instance = Parameter.string("idOrName")

extension Platform {
    package static let ec2Namespace = PlatformNamespace(
        "ec2", "Hosts in the cloud, such as the one that generates the load", groups + hosts)

    private static let groups: [PlatformMethod] = [
        .writes(
            "createSecurityGroup", .system, [.options(SecurityGroup.options)], "Creates a security group.",
            #"{ name: "load-host", region: "eu-west-2", inbound: [{ protocol: "tcp", port: 22, source: "203.0.113.0/24" }] }"#
        ) { platform, call, _ in try platform.createSecurityGroup(call) },
        .reads("securityGroups", [], "Lists the security groups.") { platform, _, _ in
            .array(platform.ec2.groups.map { .document($0.document) })
        },
        .writes(
            "authorizeIngress", .system, [group, .options(SecurityGroup.Rule.options, "rule")],
            "Lets an address connect.",
            #""load-host", { port: 22, source: "203.0.113.10/32" }"#
        ) { platform, call, _ in
            let group = try call.string(0, "the security group's name or id")
            return .document(
                try platform.ec2.authorize(try SecurityGroup.Rule(try call.options(1)), in: group).document)
        },
        .writes(
            "revokeIngress", .system, [group, .options(SecurityGroup.Rule.options, "rule")],
            "Removes an inbound rule.", #""load-host", { port: 22, source: "0.0.0.0/0" }"#
        ) { platform, call, _ in
            let group = try call.string(0, "the security group's name or id")
            return .document(try platform.ec2.revoke(try SecurityGroup.Rule(try call.options(1)), in: group).document)
        },
        .writes("deleteSecurityGroup", .system, [group], "Deletes a security group that nothing uses.", #""old""#) {
            platform, call, _ in
            try platform.ec2.delete(group: try call.string(0, "the security group's name or id"))
            return ["ok": 1]
        },
    ]

    private static let hosts: [PlatformMethod] = [
        .writes(
            "runInstance", .system, [.options(Instance.options)], "Starts a host.",
            #"{ name: "load-host", instanceType: "t3.micro", imageId: "amazon-linux-2023", region: "eu-west-2", securityGroup: "load-host" }"#
        ) { platform, call, _ in try platform.runInstance(call) },
        .reads("instances", [.document("filter").optional], "Lists the hosts, or those with the given fields or tags.")
        { platform, call, _ in try platform.instances(call)
        },
        .reads("instance", [instance], "Returns one host.", #""load-host""#) { platform, call, _ in
            let name = try call.string(0, "the instance's id or name")
            return platform.ec2.instance(name).map { .document($0.document) } ?? .null
        },
        .writes(
            "createTags", .system, [.string("id"), .document("tags")], "Tags a host.",
            #""load-host", { purpose: "scale-out" }"#
        ) { platform, call, _ in try platform.createTags(call)
        },
        .writes("terminateInstance", .system, [instance], "Terminates a host.", #""load-host""#) { platform, call, _ in
            try platform.terminateInstance(call)
        },
        .writes(
            "exec", .system, [instance, .string("commandLine")], "Runs a command line on a host.",
            #""load-host", "ls""#,
            onlyReads: { Platform.isReading(commandLine: $0.last?.string ?? "") },
            body: { platform, call, cluster in try platform.exec(call, cluster: &cluster) }),
    ]
}

private let regionOption = MethodOption(
    "region", .text, "Its region, by AWS's name.", default: "\"\(Region.standard.name)\"")

extension SecurityGroup {
    static let options = [
        MethodOption("name", .text, "Its name."), regionOption,
        MethodOption("description", .text, "What it is for."),
        MethodOption("inbound", .documents(Rule.options), "Who may connect."),
    ]
}

extension SecurityGroup.Rule {
    static let options = [
        MethodOption("protocol", .choice(["tcp", "udp", "icmp"]), "The protocol.", default: "\"tcp\""),
        MethodOption("port", .integer(0...65_535), "The port."),
        MethodOption("source", .text, "The addresses, such as \"203.0.113.10/32\"."),
    ]
}

extension Instance {
    static let images = ["amazon-linux-2023", "amazon-linux-2", "ubuntu-24.04"]

    static let options = [
        MethodOption("name", .text, "Its Name tag, which identifies it."),
        MethodOption("instanceType", .text, "Its type, such as \"m4.xlarge\"."),
        MethodOption("imageId", .choice(images), "Its operating system.", default: "\"\(images[0])\""), regionOption,
        MethodOption("securityGroup", .text, "The name or id of a security group in the same region."),
        MethodOption("tags", .names("a document of strings"), "Further tags."),
    ]
}
