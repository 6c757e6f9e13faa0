import BSON
import PlatformCore
import Testing

struct AssertionTests {
    @Test func readingAnUndeclaredOptionFailsInEveryBuild() async {
        let result = await #expect(processExitsWith: .failure, observing: [\.standardErrorContent]) {
            _ = try Options(["rate": 1], of: "load.start", []).number("rate")
        }
        let message = String(decoding: result?.standardErrorContent ?? [], as: UTF8.self)
        #expect(message.contains("load.start reads rate"))
    }
}
