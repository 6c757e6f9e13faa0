import BSON
import SimKernel

extension Cluster {
    func document(of metrics: CandidateMetrics, in set: SetRef) -> BSONDocument {
        var document: BSONDocument = [
            "lastElectionReason": .string(metrics.reason.rawValue),
            "lastElectionDate": .date(VirtualDate.ms(metrics.date)), "electionTerm": .int64(metrics.term),
            "lastCommittedOpTimeAtElection": .document(metrics.lastCommitted.document),
            "lastSeenWrittenOpTimeAtElection": .document(metrics.lastSeen.document),
            "lastSeenOpTimeAtElection": .document(metrics.lastSeen.document),
            "numVotesNeeded": .integer(metrics.votesNeeded), "priorityAtElection": .double(metrics.priority),
            "electionTimeoutMillis": .int64(metrics.timeoutMillis),
        ]
        if let prior = metrics.priorPrimary {
            document.append("priorPrimaryMemberId", .integer(self[set, prior].id))
        }
        if let start = metrics.newTermStart { document.append("newTermStartDate", .date(VirtualDate.ms(start))) }
        return document
    }

    func document(of metrics: ParticipantMetrics, in set: SetRef) -> BSONDocument {
        [
            "votedForCandidate": .bool(metrics.votedFor), "electionTerm": .int64(metrics.term),
            "lastVoteDate": .date(VirtualDate.ms(metrics.date)),
            "electionCandidateMemberId": .integer(self[set, metrics.candidate].id),
            "voteReason": .string(metrics.reason), "lastWrittenOpTimeAtElection": .document(metrics.applied.document),
            "maxWrittenOpTimeInSet": .document(metrics.applied.document),
            "lastAppliedOpTimeAtElection": .document(metrics.applied.document),
            "maxAppliedOpTimeInSet": .document(metrics.applied.document),
            "priorityAtElection": .double(metrics.priority),
        ]
    }
}
