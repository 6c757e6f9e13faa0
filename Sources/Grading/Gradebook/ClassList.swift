import Foundation
import LabViews

/// The people of a course, from an export of its gradebook, in the form in which the gradebook imports them.
package struct ClassList {
    package enum Platform {
        case canvas
        /// Moodle, and any other table with a column that identifies people.
        case moodle
    }

    struct Person {
        /// The cells of the identity columns, as exported.
        let cells: [String]
        /// First and last name, in any order.
        let name: String
        /// Ids, logins and e-mail addresses.
        let identifiers: [String]
        /// The exported cells of all columns.
        let row: [String]
    }

    let platform: Platform
    /// The titles of the identity columns, as the gradebook exports them.
    package let header: [String]
    /// The titles of all columns, as exported.
    let titles: [String]
    /// The indices of the identity columns.
    let identityColumns: [Int]
    let people: [Person]
    /// Canvas's row of the points that can be reached; nil if the export has none.
    let possible: [String]?

    package init(path: String) throws(GradingError) {
        guard let data = FileManager.default.contents(atPath: path) else {
            throw GradingError("Cannot read \(path). Specify a gradebook that was exported as CSV.")
        }
        try self.init(CSVTable.text(of: Array(data), path: path), path: path)
    }

    package init(_ text: String, path: String) throws(GradingError) {
        var openQuote: CSVTable.OpenQuote?
        var table: [[String]]?
        for separator in CSVTable.separators where table == nil {
            do {
                let rows = try CSVTable.rows(text, separator: separator)
                // A title may stand above the header.
                guard let header = rows.prefix(20).firstIndex(where: { ClassListColumns($0).hasPeople }) else {
                    continue
                }
                table = Array(rows[header...])
            } catch {
                openQuote = openQuote ?? error
            }
        }
        guard let table else {
            throw GradingError(
                openQuote.map {
                    "\(path): the quotation mark on line \($0.line) is never closed. Export the gradebook again."
                }
                    ?? "\(path) has no header row with names. Use a gradebook export: Canvas has the columns Student, ID and Section; Moodle has First name, Last name and Email address."
            )
        }
        let columns = ClassListColumns(table[0])
        titles = table[0]
        let width = titles.count
        let rows = table.dropFirst().map { row in
            (row + Array(repeating: "", count: max(width - row.count, 0))).prefix(width).map(Self.unwrapped)
        }
        let identity: [Int]
        if columns.isCanvas {
            guard columns.section != nil else {
                throw GradingError(
                    "\(path) has no Section column, which Canvas requires for the import. Export the gradebook again.")
            }
            (platform, identity) = (.canvas, columns.canvas.map(\.index))
        } else {
            guard !columns.identifiers.isEmpty else {
                throw GradingError(
                    "\(path) has names only. Export the gradebook with a column that identifies people, such as their e-mail address."
                )
            }
            (platform, identity) = (.moodle, (columns.names + columns.identifiers).sorted())
        }
        let isPossible = { (row: [String]) in
            columns.isCanvas && row[identity[0]].precomposedStringWithCompatibilityMapping.hasPrefix("Points Possible")
        }
        header = columns.isCanvas ? columns.canvas.map(\.title) : identity.map { table[0][$0] }
        identityColumns = identity
        possible = rows.first(where: isPossible)
        people = rows.filter { row in !isPossible(row) && identity.contains { !row[$0].isEmpty } }.map { row in
            Person(
                cells: identity.map { row[$0] }, name: columns.names.map { row[$0] }.joined(separator: " "),
                identifiers: columns.identifiers.map { row[$0] }.filter { !$0.isEmpty && !CSVText.isFormula($0) },
                row: row)
        }
    }

    /// Some programs write `="007"` to keep a spreadsheet from changing an id.
    private static func unwrapped(_ cell: String) -> String {
        cell.hasPrefix("=\"") && cell.hasSuffix("\"") && cell.count > 3 ? String(cell.dropFirst(2).dropLast()) : cell
    }
}

/// What the columns of a class list are, by their titles.
struct ClassListColumns {
    private(set) var names: [Int] = []
    private(set) var identifiers: [Int] = []
    /// Canvas's identity columns, in the order and the spelling in which it imports them.
    let canvas: [(title: String, index: Int)]
    let section: Int?

    var isCanvas: Bool { canvas.count > 2 }

    var hasPeople: Bool {
        !names.isEmpty && names.count + identifiers.count > 1 || !identifiers.isEmpty && section != nil
    }

    init(_ titles: [String]) {
        let words = titles.map { $0.lowercased() }
        section = words.firstIndex(of: "section")
        canvas =
            words.contains("id") && (words.contains("student") || words.contains("lastname"))
            ? Self.canvasTitles.compactMap { title in words.firstIndex(of: title.lowercased()).map { (title, $0) } }
            : []
        for (index, word) in words.enumerated() {
            if Self.nameTitles.contains(word) { names.append(index) }
            if Self.identifierTitles.contains(word) { identifiers.append(index) }
        }
    }

    private static let canvasTitles = [
        "Student", "LastName", "FirstName", "ID", "SIS User ID", "SIS Login ID", "Integration ID", "Root Account",
        "Section",
    ]

    /// Canvas writes them in English; Moodle in the language of the person who exports.
    private static let nameTitles: Set = [
        "student", "lastname", "firstname", "first name", "last name", "surname", "name", "full name", "learner",
        "vorname", "nachname", "vollständiger name", "prénom", "nom", "nom de famille", "nombre", "apellido(s)",
        "apellidos", "nome", "cognome", "sobrenome", "voornaam", "achternaam",
    ]
    private static let identifierTitles: Set = [
        "id", "sis user id", "sis login id", "integration id", "id number", "student id", "username", "login", "email",
        "e-mail", "email address", "e-mail address", "id-nummer", "anmeldename", "e-mail-adresse",
        "numéro d'identification", "nom d'utilisateur", "adresse de courriel", "número de id", "nombre de usuario",
        "dirección de correo", "dirección email", "codice identificativo", "indirizzo email", "gebruikersnaam",
        "e-mailadres",
    ]
}
