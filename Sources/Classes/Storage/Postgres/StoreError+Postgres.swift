package import SQLDatabase

extension StoreError {
    /// Translates an error from a transaction.
    init(postgres error: any Error, store: String, savesInput: Bool = false) {
        guard let error = error as? PostgresError else {
            self.init(any: error, path: store)
            return
        }
        let outcome: WriteOutcome = savesInput ? .inputNotSaved : .notWritten
        switch error {
        case .commitUnconfirmed:
            self = .unreachable(
                store: store, detail: error.detail, outcome: savesInput ? .inputUnconfirmed : .unconfirmed)
        case .refused, .unreachable, .connectionLost, .poolExhausted, .statement(.lockNotAvailable, _),
            .statement(.queryCanceled, _), .statement(.featureNotSupported, _):
            self = .unreachable(store: store, detail: error.detail, outcome: outcome)
        case .readOnly(let isStandby):
            self = .unwritable(store: store, fault: isStandby ? .standby : .readOnly, outcome: outcome)
        case .statement(.readOnlyTransaction, _): self = .unwritable(store: store, fault: .readOnly, outcome: outcome)
        case .statement(.diskFull, _): self = .unwritable(store: store, fault: .diskFull, outcome: outcome)
        case .statement(.invalidTextRepresentation, let message) where message.contains(PostgresSchema.newerMarker):
            self = .newer(path: store)
        case .statement:
            self = .databaseFailed(store: store, detail: error.detail, outcome: outcome)
        }
    }

    /// Translates an error from opening a connection for one command, which cannot wait for a refusal to end.
    init(_ error: PostgresError, store: String) {
        guard case .refused(let detail) = error else {
            self.init(postgres: error, store: store)
            return
        }
        self = .databaseFailed(store: store, detail: detail)
    }
}

extension PostgresError {
    package var detail: String {
        switch self {
        case .refused(let detail), .unreachable(let detail), .connectionLost(let detail),
            .commitUnconfirmed(let detail):
            detail
        case .poolExhausted: "all connections are in use"
        case .statement(.insufficientPrivilege, let message):
            "\(message); make this role the owner of the database, or grant it the missing privilege"
        case .statement(.duplicatePreparedStatement, let message), .statement(.unknownPreparedStatement, let message):
            "\(message), probably because of transaction pooling; \(PoolerCheck.remedy)"
        case .readOnly(let isStandby): (isStandby ? StoreFault.standby : StoreFault.readOnly).text
        case .statement(_, let message): message
        }
    }
}
