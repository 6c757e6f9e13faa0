import BSON
import QueryLanguage
import ShardStorage

extension CollectionOptions {
    /// The options of a create command; nil where all are the defaults.
    ///
    /// - Throws: InvalidOptions (72), BadValue (2), TypeMismatch (14).
    convenience init?(creating arguments: CommandArguments) throws(CommandError) {
        let size = try arguments.limit("size")
        let count = try arguments.integer("max")
        let isCapped = try arguments.bool("capped") ?? false
        guard isCapped || size == nil && count == nil else {
            throw .invalidOptions(
                "the 'capped' field needs to be true when either the 'size' or 'max' fields are present")
        }
        var capped: Capped?
        if isCapped {
            guard let size else { throw .invalidOptions("specify size:<n> when capped is true") }
            capped = Capped(sizeBytes: size, maxDocuments: count.map(CollectionOptions.maxDocuments))
        }
        let collation = try arguments.newCollation()
        let validator = try arguments.document("validator").flatMap { (filter) throws(CommandError) in
            try filter.isEmpty ? nil : Validator(filter, collation: collation)
        }
        let level: ValidationLevel? = try arguments.choice("validationLevel")
        let action: ValidationAction? = try arguments.choice("validationAction")
        let images = try arguments.recordsImages() ?? false
        guard capped != nil || validator != nil || level != nil || action != nil || !collation.isSimple || images else {
            return nil
        }
        self.init(
            capped: capped, validator: validator, validationLevel: level, validationAction: action,
            collation: collation, recordsImages: images
        )
    }

    /// The options after a collMod command; nil where all are the defaults.
    ///
    /// - Throws: InvalidOptions (72), BadValue (2), TypeMismatch (14).
    convenience init?(
        _ old: CollectionOptions?, changedBy arguments: CommandArguments
    ) throws(CommandError) {
        var capped = old?.capped
        let size = try arguments.limit("cappedSize")
        let count = try arguments.integer("cappedMax")
        if size != nil || count != nil {
            guard capped != nil else { throw .invalidOptions("Collection must be capped.") }
            if let size { capped?.sizeBytes = size }
            if let count { capped?.maxDocuments = CollectionOptions.maxDocuments(count) }
        }
        let collation = old?.collation ?? .simple
        var validator = old?.validator
        if let filter = try arguments.document("validator") {
            do throws(CommandError) {
                validator = try filter.isEmpty ? nil : Validator(filter, collation: collation)
            } catch {
                throw error.inside("Parsing of collection validator failed")
            }
        }
        let level: ValidationLevel? = try arguments.choice("validationLevel") ?? old?.validationLevel
        let action: ValidationAction? = try arguments.choice("validationAction") ?? old?.validationAction
        let images = try arguments.recordsImages() ?? old?.recordsImages ?? false
        guard capped != nil || validator != nil || level != nil || action != nil || !collation.isSimple || images else {
            return nil
        }
        self.init(
            capped: capped, validator: validator, validationLevel: level, validationAction: action,
            collation: collation, recordsImages: images
        )
    }

    /// A count of zero or less means no limit.
    private static func maxDocuments(_ count: Int64) -> Int64 {
        count > 0 ? min(count, Int64(Int32.max)) : Int64(Int32.max)
    }
}

extension CommandArguments {
    fileprivate func recordsImages() throws(CommandError) -> Bool? {
        let field = "changeStreamPreAndPostImages"
        guard let option = try document(field) else { return nil }
        let fields = try CommandArguments(statement: option, at: "\(command).\(field)", fields: ["enabled"])
        return try fields.require(try fields.strictBool("enabled"), "enabled")
    }

    /// - Throws: BadValue (2) for a number below 1.
    fileprivate func limit(_ field: String) throws(CommandError) -> Int64? {
        guard let value = try integer(field) else { return nil }
        guard value >= 1 else {
            throw .badValue("BSON field '\(field)' value must be >= 1, actual value '\(value)'")
        }
        return value
    }

    /// - Throws: BadValue (2) for an unknown name.
    func choice<Choice: RawRepresentable<String>>(_ field: String) throws(CommandError) -> Choice? {
        guard let name = try string(field) else { return nil }
        guard let choice = Choice(rawValue: name) else {
            throw .badValue("Enumeration value '\(name)' for field '\(command).\(field)' is not a valid value.")
        }
        return choice
    }
}
