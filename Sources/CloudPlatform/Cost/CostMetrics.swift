import SimKernel

extension RentalBook {
    static let meter = Meter<RentalBook>([
        .gauge("cost_per_hour", .dollars, "Hourly cost of all rented resources at the last sample.") {
            $0.open.isEmpty ? nil : $0.open.reduce(0) { $0 + $1.rental.perHour }
        }
    ])
}

extension Platform {
    mutating func sampleCost() { RentalBook.meter.sample(rentals, at: now, into: &metrics) }
}
