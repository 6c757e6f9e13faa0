extension RiskKind {
    /// The title of the constraint in a step that rejects this risk.
    ///
    /// - Parameter isStrict: False in a lab with the narrower conditions of 0.12.0.
    package func constraintTitle(isStrict: Bool) -> String {
        switch self {
        case .weakWriteConcern where !isStrict: "No write uses w: 0 or w: 1"
        case .noFailover where !isStrict: "No set of three or more members gains a single point of failure"
        case .balancerOff where !isStrict: "Balancing is not off while data is unbalanced"
        case .diagnosticsOn where !isStrict: "The profiler does not record every operation of a running load"
        case .singleCopy: "The data never depends on one member"
        case .weakWriteConcern: "Writes wait for a majority"
        case .forcedReconfig: "No reconfiguration is forced"
        case .outage: "No long outage while a load writes"
        case .noFailover: "Sets of three or more members stay configured for failover"
        case .memberDown: "No member is left down"
        case .lockedOut: "Somebody can still create users"
        case .openAccess: "Access is not open to the whole internet"
        case .emptyKeyField: "The documents have the shard key's fields"
        case .risingKey: "New documents do not all go to one shard"
        case .droppedIndex: "Running queries keep their indexes"
        case .balancerOff: "Balancing stays on"
        case .scatterGather: "Targeted queries stay targeted"
        case .noHeadroom: "There is spare capacity"
        case .reshardUnderLoad: "No resharding starts on a busy shard"
        case .retryAmplification: "Retries do not multiply the load"
        case .noTimeout: "Calls time out before their clients do"
        case .noHealthCheck: "Balancers notice dead servers"
        case .fragileHealthCheck: "Health checks do not remove healthy servers"
        case .scalerAtLimit: "The scaler's limits leave a reserve"
        case .diagnosticsOn: "The profiler does not record every operation"
        }
    }
}
