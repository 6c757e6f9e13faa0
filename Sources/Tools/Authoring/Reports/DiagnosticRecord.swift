package import LabFormat

/// A diagnostic as `lint --json` prints it.
package struct DiagnosticRecord: Encodable {
    let path: String
    let line: Int
    let column: Int
    let message: String
    let remedy: String
    let rule: String
    let severity: String

    package init(_ diagnostic: Diagnostic) {
        path = diagnostic.path
        line = diagnostic.line
        column = diagnostic.column
        message = diagnostic.message
        remedy = diagnostic.remedy
        rule = diagnostic.rule
        severity = diagnostic.severity.rawValue
    }
}
