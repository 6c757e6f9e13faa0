import BSON
import SimKernel

extension Cluster {
    /// Runs a find with `allowPartialResults` on the available shards, once the search for the others ends at `deadline`.
    ///
    /// - Returns: Nil if the command must fail instead.
    mutating func partialResults(
        of request: CommandRequest, at deadline: Micros
    ) -> (reply: BSONDocument, latency: Micros)? {
        guard rules.returnsPartialResults, request.name == "find", request.isOnRouter,
            request.document["allowPartialResults"]?.truthy == true, !request.omitsUnavailableShards,
            request.session?.isTransaction != true, let definition = request.definition,
            let name = try? request.namespace(), !catalog.views.contains(name)
        else { return nil }
        var request = request
        request.omitsUnavailableShards = true
        let before = self
        guard case .done(let reply, let latency) = attempt(request, definition, began: deadline) else {
            self = before
            return nil
        }
        return (reply, latency)
    }
}
