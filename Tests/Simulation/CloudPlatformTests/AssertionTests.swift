import BSON
import PlatformCore
import Testing

struct AssertionTests {
    @Test func readingAnUndeclaredOptionFailsInEveryBuild() async {
        let result = await #expect(processExitsWith: .failure, observing: [\.standardErrorContent]) {
            _ = try Options(["rate": 1], of: "load.start", []).number("rate")
        }
        #expect(String(decoding: result?.standardErrorContent ?? [], as: UTF8.self).contains("load.start reads rate"))
    }
}
