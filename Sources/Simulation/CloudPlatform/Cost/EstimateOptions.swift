import Signatures

/// The options of `cost.estimate`: one set for each of the five kinds of estimate.
extension Platform {
    static let tierEstimate = [
        MethodOption("tier", .text, "A tier of replica sets, such as \"M40\"."),
        MethodOption("shards", .integer(1...10_000), "How many replica sets.", default: "1"),
        MethodOption("members", .integer(1...50), "Members per replica set.", default: "3"),
        MethodOption("diskGB", .integer(1...1_000_000), "Disk of each member, in GB; depends on the tier by default."),
        MethodOption("iops", .integer(1...10_000_000), "Disk operations per second of each member."),
    ]
    static let instanceEstimate = [
        MethodOption("instanceType", .text, "A type of instance; cost.prices() lists them."), count,
    ]
    static let trafficEstimate = [
        MethodOption("gigabytes", .number(0...1e12), "Gigabytes sent between regions.")
    ]
    static let balancerEstimate = [
        MethodOption("loadBalancers", .integer(1...100_000), "How many load balancers.")
    ]
    static let machineEstimate =
        MachineSize.options + [
            count,
            MethodOption(
                "as", .choice(["machine", "service", "cache", "postgres"]),
                "The kind of resource to price at this size.",
                default: "\"machine\""),
        ]

    static let estimateOptions: [MethodOption] = {
        var seen: Set<String> = []
        return [tierEstimate, instanceEstimate, machineEstimate, trafficEstimate, balancerEstimate].flatMap(\.self)
            .filter { seen.insert($0.name).inserted }
    }()

    private static let count = MethodOption("count", .integer(1...100_000), "How many of them.", default: "1")
}

extension MachineSize {
    static let options = [
        MethodOption("cpus", .number(0.1...1_024), "Processors of a machine.", default: "8"),
        MethodOption("memoryGB", .number(0.1...65_536), "Its memory, in GB; four per processor by default."),
        MethodOption("diskGB", .number(0...1_000_000), "Its disk, in GB.", default: "100"),
    ]
}

extension BuyVersusRent {
    static let options =
        [MethodOption("count", .integer(1...100_000), "How many machines.", default: "1")] + MachineSize.options + [
            MethodOption("years", .number(0.1...50), "How many years they are needed for.", default: "3"),
            MethodOption("use", .number(0.001...1), "The share of hours in which rented machines run.", default: "1"),
            MethodOption("purchase", .number(1...1e9), "Purchase price of one machine, in dollars."),
            MethodOption(
                "lifetimeYears", .number(0.5...20), "Years until a purchased machine is replaced.", default: "5"),
            MethodOption("watts", .number(1...100_000), "Power consumption of a purchased machine."),
            MethodOption(
                "machinesPerAdministrator", .number(1...100_000), "How many purchased machines one administrator runs.",
                default: "50"),
            MethodOption(
                "discount", .number(0...0.95), "The discount for a commitment, as a share of the rental price.",
                default: "0"),
        ]
}
