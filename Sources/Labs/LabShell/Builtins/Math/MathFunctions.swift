import Signatures
import SimKernel

private func function(_ name: String, _ summary: String, _ body: @escaping @Sendable (Double) -> Double) -> Method {
    Method(name, [.any("x")], .computes, summary) { machine, call in
        if machine.isCheck, call[0].isNullish { throw Interruption.noData(machine.describe(call[0]), call.span) }
        return .number(body(try machine.number(of: call[0])))
    }
}

private func constant(_ name: String, _ value: Double) -> Method {
    Method(name, [], .computes, NumberText.text(value), isProperty: true) { _, _ in
        .number(value)
    }
}

private func extreme(
    _ name: String, _ summary: String, _ start: Double, _ isBetter: @escaping @Sendable (Double, Double) -> Bool
) -> Method {
    Method(name, [.rest("numbers")], .computes, summary) { machine, call in
        if machine.isCheck {
            if call.count == 0 { throw Interruption.noData("no numbers", call.span) }
            for argument in call.arguments where argument.isNullish {
                throw Interruption.noData(machine.describe(argument), call.span)
            }
        }
        var best = start
        for argument in call.arguments {
            let number = try machine.number(of: argument)
            if number.isNaN { best = .nan } else if !best.isNaN, isBetter(number, best) { best = number }
        }
        return .number(best)
    }
}

let mathNamespace = MemberTable(
    "Math", "JavaScript's Math functions",
    [
        function("abs", "The absolute value.") { $0.magnitude },
        function("ceil", "Rounded up.") { $0.rounded(.up) },
        function("floor", "Rounded down.") { $0.rounded(.down) },
        function("round", "Rounded to the nearest whole number, halves up.") { number in
            let floor = number.rounded(.down)
            return number - floor >= 0.5 ? floor + 1 : floor
        },
        function("trunc", "Rounded towards zero.") { $0.rounded(.towardZero) },
        function("sign", "-1, 0 or 1.") { $0.isNaN || $0 == 0 ? $0 : $0 < 0 ? -1 : 1 },
        function("sqrt", "The square root.") { $0.squareRoot() },
        function("cbrt", "The cube root.") { PortableMath.cbrt($0) },
        function("sin", "The sine of an angle in radians.") { PortableMath.sin($0) },
        function("cos", "The cosine.") { PortableMath.cos($0) },
        function("tan", "The tangent.") { PortableMath.tan($0) },
        function("asin", "The angle with this sine.") { PortableMath.asin($0) },
        function("acos", "The angle with this cosine.") { PortableMath.acos($0) },
        function("atan", "The angle with this tangent.") { PortableMath.atan($0) },
        function("sinh", "The hyperbolic sine.") { PortableMath.sinh($0) },
        function("cosh", "The hyperbolic cosine.") { PortableMath.cosh($0) },
        function("tanh", "The hyperbolic tangent.") { PortableMath.tanh($0) },
        function("asinh", "The inverse of sinh.") { PortableMath.asinh($0) },
        function("acosh", "The inverse of cosh.") { PortableMath.acosh($0) },
        function("atanh", "The inverse of tanh.") { PortableMath.atanh($0) },
        function("expm1", "exp(x) - 1, exact near 0.") { PortableMath.expm1($0) },
        function("log1p", "log(1 + x), exact near 0.") { PortableMath.log1p($0) },
        function("fround", "Rounded to 32 bits.") { Double(Float($0)) },
        Method("atan2", [.any("y"), .any("x")], .computes, "The angle of the point x, y.") { machine, call in
            .number(PortableMath.atan2(try machine.number(of: call[0]), try machine.number(of: call[1])))
        },
        Method("clz32", [.any("x")], .computes, "The leading zeros of a 32-bit integer.") { machine, call in
            .int(machine.int32(try machine.number(of: call[0])).leadingZeroBitCount)
        },
        Method("imul", [.any("a"), .any("b")], .computes, "The product of 32-bit integers.") { machine, call in
            let left = machine.int32(try machine.number(of: call[0]))
            return .number(Double(left &* machine.int32(try machine.number(of: call[1]))))
        },
        function("exp", "e to the power of x.") { PortableMath.exp($0) },
        function("log", "The natural logarithm.") { PortableMath.log($0) },
        function("log2", "The logarithm to base 2.") { PortableMath.log($0, dividedBy: PortableMath.ln2) },
        function("log10", "The logarithm to base 10.") { PortableMath.log($0, dividedBy: PortableMath.ln10) },
        Method("pow", [.any("base"), .any("exponent")], .computes, "base ** exponent.") { machine, call in
            .number(PortableMath.pow(try machine.number(of: call[0]), try machine.number(of: call[1])))
        },
        extreme("max", "The largest number.", -.infinity) { $0 > $1 },
        extreme("min", "The smallest number.", .infinity) { $0 < $1 },
        Method("hypot", [.rest("numbers")], .computes, "The square root of the sum of squares.") { machine, call in
            var sum = 0.0
            for argument in call.arguments {
                let number = try machine.number(of: argument)
                sum += number * number
            }
            return .number(sum.squareRoot())
        },
        Method(
            "random", [], .computes,
            "A number from 0 up to 1, from a seeded generator, so a replay gets the same numbers."
        ) { machine, _ in .number(machine.state.random.nextFraction())
        },
        constant("PI", .pi), constant("E", PortableMath.exp(1)),
        constant("LN2", PortableMath.ln2.high), constant("LN10", PortableMath.ln10.high),
        constant("LOG2E", (1 / PortableMath.ln2).high), constant("LOG10E", (1 / PortableMath.ln10).high),
        constant("SQRT2", 2.0.squareRoot()), constant("SQRT1_2", 0.5.squareRoot()),
    ])
