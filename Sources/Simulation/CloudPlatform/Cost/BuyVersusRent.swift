import BSON
import QueryLanguage
import ShardCluster

/// The same machines, bought or rented.
struct BuyVersusRent: Sendable {
    var count = 1.0
    let size: MachineSize
    /// Years that the machines are needed.
    var years = 3.0
    /// The part of the hours for which rented machines run; own ones are there all the time.
    var use = 1.0
    /// Dollars a machine.
    var purchase: Double
    var lifetimeYears = Prices.lifetimeYears
    var watts: Double
    var machinesPerAdministrator = Prices.machinesPerAdministrator
    /// What part of the rent a commitment saves.
    var discount = 0.0

    init(_ options: Options) throws(CommandError) {
        size = try MachineSize(options)
        purchase = try options.number("purchase") ?? size.purchase
        watts = try options.number("watts") ?? Prices.watts(cpus: size.cpus, memoryGB: size.memoryGB)
        if let value = try options.integer("count") { count = Double(value) }
        if let value = try options.number("years") { years = value }
        if let value = try options.number("use") { use = value }
        if let value = try options.number("lifetimeYears") { lifetimeYears = value }
        if let value = try options.number("machinesPerAdministrator") {
            machinesPerAdministrator = value
        }
        if let value = try options.number("discount") { discount = value }
    }

    // Dollars a month of all machines.
    var power: Double {
        count * watts / 1_000 * Prices.hoursPerMonth * Prices.powerUsageEffectiveness * Prices.electricity.price
    }
    var space: Double { count * Prices.space.price }
    var staff: Double { count / machinesPerAdministrator * Prices.administrator.price / 12 }
    var running: Double { power + space + staff }
    var depreciation: Double { count * purchase / (lifetimeYears * 12) }
    var rentAtFullUse: Double { count * size.rentPerHour * (1 - discount) * Prices.hoursPerMonth }
    var rent: Double { rentAtFullUse * use }

    /// Dollars over the years: machines are bought again when their lifetime is over.
    var ownTotal: Double { (years / lifetimeYears).rounded(.up) * count * purchase + running * years * 12 }
    var rentTotal: Double { rent * years * 12 }

    /// Months after which what was bought is paid for by what is not rented; nil if that never comes.
    var breakEvenMonths: Double? { rent > running ? count * purchase / (rent - running) : nil }

    /// The use at which a month costs the same, written off against rented. Above 1: rented is cheaper at any use.
    var breakEvenUse: Double { (running + depreciation) / rentAtFullUse }

    var document: BSONDocument {
        let own: BSONDocument = [
            "purchase": .dollars(count * purchase),
            "perMonth": .document([
                "writtenOff": .dollars(depreciation), "power": .dollars(power), "space": .dollars(space),
                "hands": .dollars(staff), "total": .dollars(running + depreciation),
            ]),
            "total": .dollars(ownTotal),
        ]
        return [
            "machines": .dollars(count), "years": .dollars(years), "use": .dollars(use), "own": .document(own),
            "rented": .document(["perMonth": .dollars(rent), "total": .dollars(rentTotal)]),
            "breakEvenMonths": breakEvenMonths.map { .dollars($0) } ?? .null,
            "breakEvenUse": .dollars(breakEvenUse), "cheaper": ownTotal < rentTotal ? "own" : "rented",
        ]
    }
}
