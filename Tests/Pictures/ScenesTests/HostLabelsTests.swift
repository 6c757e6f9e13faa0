import Testing

@testable import Scenes

@Suite struct HostLabelsTests {
    @Test(arguments: [
        (["db-1:27017", "db-2:27017"], ["db-1", "db-2"]),
        (["localhost:27017", "localhost:27018"], [":27017", ":27018"]),
        (["a:1", "a:2", "b:1"], ["a:1", "a:2", "b:1"]),
        (["a.example.com:1", "b.example.com:1"], ["a", "b"]),
        (["mongo-shard1-node-a:1", "mongo-shard1-node-b:1"], ["…node-a", "…node-b"]),
    ]) func tellMembersApart(addresses: [String], labels: [String]) {
        #expect(HostLabels.labels(of: addresses) == labels)
    }
}
