import Foundation
import SimKernel
import TestSupport
import Testing

@Suite struct LargeFilterTests {
    private func prepared(seed: Int) throws -> Bench {
        let file = Checkout.root.appending(path: "Tests/EndToEnd/durability/large_filters.js")
        var bench = Bench()
        let output = bench.run(try String(contentsOf: file, encoding: .utf8) + "void prepare(\(seed), 100)")
        try #require(output == "")
        return bench
    }

    @Test(arguments: 0..<sampled(9, full: 18))
    func workGrowsLinearly(seed: Int) throws {
        var bench = try prepared(seed: seed)
        let work = [150, 1_500].map { (size: Int) -> Int in
            // After `$limit`, the filter is applied to each document, without a plan.
            let count =
                Int(
                    bench.run(
                        "f = largeFilter(\(seed), \(size)); db.t.aggregate([{ $limit: 999 }, { $match: f }]).itcount()")
                ) ?? -1
            let meter = WorkMeter(limit: 20_000_000)
            let answers = meter.measure { bench.run("answers(f)") }
            #expect(answers == "\(count),\(min(count, 5))")
            return 20_000_000 - meter.left
        }
        #expect(work[1] <= 16 * work[0])
    }
}
