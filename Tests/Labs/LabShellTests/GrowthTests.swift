import BSON
import Testing

@testable import LabShell

/// Changing a value takes time in proportion to the change, not to the value. Counted in copied bytes, which are the same on
/// every machine.
@Suite struct GrowthTests {
    /// The bytes that an input copies because a value was shared or had no spare capacity.
    private func copied(_ source: String, count: Int) -> Int {
        var bench = Bench()
        _ = bench.run("const n = \(count), o = {}, m = new Map(), t = new Set(), a = []; let s = ''")
        let before = bench.shell.state.heap.copiedBytes
        #expect(bench.run(source) == "")
        return bench.shell.state.heap.copiedBytes - before
    }

    @Test(arguments: [
        "for (let i = 0; i < n; i++) o['k' + i] = i", "for (let i = 0; i < n; i++) o[i] = i",
        "for (let i = n; i > 0; i--) o[i] = i", "for (let i = 0; i < n; i++) m.set('k' + i, i)",
        "for (let i = 0; i < n; i++) t.add(i)", "for (let i = 0; i < n; i++) a[i] = i",
        "for (let i = 0; i < n; i++) a.push(i)", "for (let i = 0; i < n; i++) a.unshift(i)",
        "for (let i = 0; i < n; i++) s += 'x'", "for (let i = 0; i < n; i++) s = s + 'x' + 'y'",
        "for (let i = 0; i < n; i++) { o.s = o.s || ''; o.s += 'x' }",
        "for (let i = 0; i < n; i++) a.push(i); while (a.length > 0) a.shift()",
        "for (let i = 0; i < n; i++) o['k' + i] = i; for (const k in o) delete o[k]",
        "for (let i = 0; i < n; i++) m.set(i, i); for (let i = 0; i < n; i++) m.delete(i)",
    ]) func copiesInProportion(_ source: String) {
        let few = copied(source + "; undefined", count: 500)
        let many = copied(source + "; undefined", count: 5_000)
        // Linear growth gives 10 times as much, or up to 20 just after the capacity has doubled. A copy per write would
        // give 100 times.
        #expect(many < 25 * max(few, 4_096), "\(few) and \(many)")
        #expect(many < 5_000 * 1_000)
    }

    @Test func elementsBehaveAsThoseOfAnArray() {
        var generator = SystemRandomNumberGenerator()
        var elements = ArrayElements()
        var model: [Double] = []
        func numbers() -> [Double] {
            elements.compactMap { if case .number(let number) = $0 { number } else { nil } }
        }
        for step in 0..<3_000 {
            let number = Double(step)
            switch Int.random(in: 0..<7, using: &generator) {
            case 0, 1:
                elements.append(.number(number))
                model.append(number)
            case 2, 3:
                elements.insert(.number(number), at: 0)
                model.insert(number, at: 0)
            case 4 where !model.isEmpty:
                let first = model.removeFirst()
                if case .number(let removed) = elements.removeFirst() {
                    #expect(removed == first)
                } else {
                    Issue.record("no number")
                }
            case 5 where model.count > 3:
                elements.replaceSubrange(1..<3, with: [.number(number)])
                model.replaceSubrange(1..<3, with: [number])
            case 6 where !model.isEmpty:
                elements.removeLast()
                model.removeLast()
            default: break
            }
            #expect(elements.count == model.count)
        }
        #expect(numbers() == model)
        #expect(elements.all.count == model.count)
    }

    @Test func fieldOrderMatchesJavaScript() {
        var bench = Bench()
        #expect(
            bench.run("const o = { b: 1, 7: 2, a: 3, 0: 4 }; delete o.b; o.b = 5; Object.keys(o).join()") == "0,7,a,b")
        #expect(
            bench.run(
                "const p = {}; for (let i = 20; i > 0; i--) p[i * 2] = i; p.x = 1; p[3] = 0; delete p[2]; Object.keys(p).slice(0, 4).join()"
            ) == "3,4,6,8")
        #expect(
            bench.run("const q = new Map([[1, 2], [3, 4], [5, 6]]); q.delete(1); q.set(1, 0); [...q.keys()].join()")
                == "3,5,1")
    }

    @Test func textsAreSearchedInLinearTime() {
        var bench = Bench()
        #expect(bench.run("'a'.repeat(4e6).indexOf('a'.repeat(2e6) + 'b')") == "-1")
        #expect(bench.run("'abcabc'.lastIndexOf('abc')") == "3")
        #expect(
            bench.run("'a-b-c'.split('-').join() + 'é😀x'.charAt(3) + 'abc'.substring(2, 0) + 'abc'.slice(-2)")
                == "a,b,cxabbc")
    }
}
