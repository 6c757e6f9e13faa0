/// What a well-known column title of an export means.
enum ColumnTitle {
    case givenName
    case familyName
    case fullName
    case identifier
    case profile

    /// Canvas's identity columns, in the order in which it imports them.
    static let canvas = [
        "Student", "LastName", "FirstName", "ID", "SIS User ID", "SIS Login ID", "Integration ID", "Root Account",
        "Section",
    ]

    init?(key: String) {
        guard let meaning = Self.byKey[key] else { return nil }
        self = meaning
    }

    /// A title without case, accents and punctuation.
    static func key(_ title: String) -> String { NameWords.plain(title).joined(separator: " ") }

    private static let byKey: [String: ColumnTitle] = {
        let pairs = titles.flatMap { meaning, titles in titles.map { (key($0), meaning) } }
        return Dictionary(pairs) { first, _ in first }
    }()

    private static let titles: [ColumnTitle: [String]] = [
        .givenName: ["firstname", "first name", "given name", "vorname", "prénom", "nombre", "nome", "voornaam"],
        .familyName: [
            "lastname", "last name", "surname", "family name", "nachname", "nom", "nom de famille", "apellido(s)",
            "apellidos", "cognome", "sobrenome", "apelido", "achternaam",
        ],
        .fullName: ["student", "name", "full name", "learner", "vollständiger name"],
        .identifier: [
            "id", "sis user id", "sis login id", "integration id", "id number", "student id", "username", "login",
            "netid", "net id", "user id", "userid", "user name", "login id", "campus id", "student number",
            "matrikelnummer",
            "email", "e-mail", "email address", "e-mail address", "id-nummer", "anmeldename", "e-mail-adresse",
            "numéro d'identification", "nom d'utilisateur", "adresse de courriel", "número de id", "nombre de usuario",
            "dirección de correo", "dirección email", "codice identificativo", "indirizzo email", "gebruikersnaam",
            "e-mailadres", "número de identificação", "endereço de email", "endereço de e-mail",
        ],
        .profile: ["institution", "department", "group", "groups", "section", "suspended"],
    ]
}
