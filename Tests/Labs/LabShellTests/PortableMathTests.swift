import Glibc
import SimKernel
import TestSupport
import Testing

@testable import LabShell

/// The C library is the oracle. Its own results are off by up to a few units in the last place.
@Suite struct PortableMathTests {
    private static let functions: [String: (own: @Sendable (Double) -> Double, peer: @Sendable (Double) -> Double)] = [
        "sin": (PortableMath.sin, sin), "cos": (PortableMath.cos, cos), "tan": (PortableMath.tan, tan),
        "asin": (PortableMath.asin, asin), "acos": (PortableMath.acos, acos), "atan": (PortableMath.atan, atan),
        "sinh": (PortableMath.sinh, sinh), "cosh": (PortableMath.cosh, cosh), "tanh": (PortableMath.tanh, tanh),
        "asinh": (PortableMath.asinh, asinh), "acosh": (PortableMath.acosh, acosh),
        "atanh": (PortableMath.atanh, atanh), "exp": (PortableMath.exp, exp), "expm1": (PortableMath.expm1, expm1),
        "log": ({ PortableMath.log($0) }, log), "log1p": (PortableMath.log1p, log1p), "cbrt": (PortableMath.cbrt, cbrt),
    ]

    private static let special: [Double] = [
        0, 1, 2, 3, 0.5, 1.0.nextUp, 1.0.nextDown, .pi, .pi / 2, 710, 745, 1e22, .infinity, .nan,
        .leastNonzeroMagnitude, .leastNormalMagnitude, .greatestFiniteMagnitude,
    ].flatMap { [$0, -$0] }

    private static func arguments(_ count: Int) -> [Double] {
        var generator = Generator(seed: 1)
        return special
            + (0..<count).map { index in
                let range = [4.0, 24, 140, 2_040][index % 4]
                let exponent = Int((generator.unit() - 0.5) * range)
                return Double(sign: .plus, exponent: exponent, significand: 4 * generator.unit() - 2)
            }
    }

    private func agree(_ own: Double, _ peer: Double, within units: Double) -> Bool {
        guard peer.isFinite, peer != 0 else { return own.description == peer.description }
        return abs(own - peer) <= units * peer.ulp
    }

    @Test(arguments: functions.keys.sorted())
    func agreesWithTheCLibrary(name: String) throws {
        let (own, peer) = try #require(Self.functions[name])
        let wrong = Self.arguments(sampled(4_000, full: 200_000)).filter { !agree(own($0), peer($0), within: 4) }
        #expect(wrong.prefix(3) == [])
    }

    @Test func functionsOfTwoArgumentsAgreeWithTheCLibrary() {
        let arguments = Self.arguments(sampled(120, full: 600)) + [-700, -20, 7, 33, 512, 513]
        let wrong = arguments.flatMap { x in arguments.map { [x, $0] } }.filter { pair in
            let (x, y) = (pair[0], pair[1])
            let power = abs(x) == 1 && !y.isFinite ? .nan : pow(x, y)
            return !agree(PortableMath.pow(x, y), power, within: 1)
                || !agree(PortableMath.atan2(x, y), atan2(x, y), within: 1)
        }
        #expect(wrong.prefix(3) == [])
    }

    @Test func resultsThatAreWholeOrDecimalAreExact() {
        for n in -300...300 {
            let (x, decimal) = (Double(n), Double("1e\(n)") ?? .nan)
            #expect(PortableMath.pow(10, x) == decimal && PortableMath.log(decimal, dividedBy: PortableMath.ln10) == x)
            #expect(PortableMath.log(PortableMath.pow(2, 3 * x), dividedBy: PortableMath.ln2) == 3 * x)
            #expect(PortableMath.cbrt(x * x * x) == x && PortableMath.pow(x * x, 0.5) == abs(x))
        }
    }

    /// The C library's result for this argument depends on the processor. The expected value is from mpmath.
    @Test func roundsANearHalfwayCaseCorrectly() {
        #expect(PortableMath.sin(692) == 0.751_027_055_047_205_7)
    }
}
