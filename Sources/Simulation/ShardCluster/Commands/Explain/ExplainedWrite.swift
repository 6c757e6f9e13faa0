import BSON

/// What an explained update, delete or findAndModify would do with the documents that it finds.
struct ExplainedWrite {
    let deletes: Bool
    let isUpsert: Bool
    let isMulti: Bool
    /// Whether it returns the document, as findAndModify does.
    let returnsDocument: Bool

    /// Nil for a read.
    init?(_ request: CommandRequest) {
        guard request.traits.contains(.changesDocuments) else { return nil }
        let command = request.document
        let statement = (command["updates"] ?? command["deletes"])?.array?.first?.document ?? command
        deletes = request.name == "delete" || command["remove"]?.truthy == true
        isUpsert = statement["upsert"]?.truthy == true
        isMulti = statement["multi"]?.truthy == true || statement["limit"]?.int64 == 0
        returnsDocument = request.name == "findAndModify"
    }

    var stageName: String { !deletes ? "UPDATE" : isMulti ? "BATCHED_DELETE" : "DELETE" }

    func figures(_ figures: StageStatistics, isExpress: Bool) -> BSONDocument {
        var shown = BSONDocument()
        if !deletes, !isExpress { shown.append("nMatched", .integer(figures.matched)) }
        if !deletes || isExpress {
            // The server does not apply an explained update, so it counts documents that would stay the same, too.
            shown.append("nWouldModify", .integer(deletes ? 0 : figures.matched))
            shown.append("nWouldUpsert", isUpsert && figures.matched == 0 ? 1 : 0)
        }
        if deletes || isExpress { shown.append("nWouldDelete", .integer(deletes ? figures.matched : 0)) }
        return shown
    }
}
