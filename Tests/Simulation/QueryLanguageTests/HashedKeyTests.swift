import BSON
import Testing

@testable import QueryLanguage

struct HashedKeyTests {
    /// Values of a real server; a wrong seed, type number or byte order changes all of them.
    @Test(arguments: [
        (0, 4_854_801_880_128_277_513), (1, 5_902_408_780_260_971_510), (42, -944_302_157_085_130_861),
        (100, -5_582_987_830_488_433_087),
    ])
    func hashesAsTheServer(_ value: Int64, _ hash: Int64) {
        #expect(HashedKey.hash(.int64(value)) == hash)
    }

    @Test(arguments: [
        ("{}", 7_980_500_913_326_740_417), ("[]", 8_849_948_234_993_459_283),
        (#"{"a": 1}"#, -8_705_610_352_600_103_477),
        ("[1]", 2_057_342_063_119_257_436),
    ])
    func hashesWholeDocumentsAsTheServer(_ text: String, _ hash: Int64) throws {
        #expect(HashedKey.hash(try value(text)) == hash)
    }

    /// Equal numbers go to the same chunk, whatever their type; fractions are truncated.
    @Test func numbersAreSquashed() {
        #expect(HashedKey.hash(.int32(42)) == HashedKey.hash(.double(42)))
        #expect(HashedKey.hash(.double(42.9)) == HashedKey.hash(.int64(42)))
        #expect(HashedKey.hash(.double(.nan)) == HashedKey.hash(.int64(0)))
        #expect(HashedKey.hash(.string("42")) != HashedKey.hash(.int64(42)))
    }
}
