import LabEngine
import LabLibrary
import Testing

@Suite struct GradingEditionsTests {
    @Test func aJournalsOwnEditionComesFirstAndNoneIsLost() throws {
        let lab = "scale-out/overview"
        let all = GradingEditions(library: .bundled).editions(of: lab)
        try #require(all.count > 2)
        let (own, logics) = (all[1].edition, all.map(\.logic))
        let identity = SessionIdentity(lab: lab, learner: "learner")
        let header = try Session(own.lab, enhancements: own.enhancements, identity: identity).journal.header
        let editions = GradingEditions(library: .bundled)
        #expect(editions.editions(header).map(\.logic) == [logics[1], logics[0]] + logics.dropFirst(2))
        #expect(editions.editions(of: lab).map(\.logic) == logics)
    }
}
