/// What a well-known column title of a roster means.
enum ColumnTitle: Hashable {
    case role(ColumnRole)
    /// "Name" is the family name beside "Vorname", the given name beside "Surname", and otherwise the full name.
    case name
    /// Neither identifies people nor holds grades.
    case profile

    /// Canvas's identity columns, in the order in which it imports them.
    static let canvas: [String] = [
        "Student", "LastName", "FirstName", "ID", "SIS User ID", "SIS Login ID", "Integration ID", "Root Account",
        "Section",
    ]

    /// Every word must be known: "Student Last Name" is a family name, but "Advisor Last Name" is not.
    init?(_ title: String) {
        let words = NameWords.plain(title.replacing("#", with: " number"))
        let specific = words.filter { !Self.qualifiers.contains($0) }.joined()
        let readings: [String] = [words.joined(), specific, String(specific.trimmingPrefix("student"))]
        guard let meaning = readings.compactMap({ Self.byLetters[$0] }).first else { return nil }
        self = meaning
    }

    /// A title without case, accents and punctuation.
    static func key(_ title: String) -> String { NameWords.plain(title).joined(separator: " ") }

    /// Words that do not change what a title means.
    private static let qualifiers: Set<String> = [
        "student", "students", "learner", "learners", "participant", "legal", "official", "primary", "of",
    ]

    /// Without spaces, so that "LastName", "last_name" and "Last name" are the same.
    private static let byLetters: [String: ColumnTitle] = {
        var meanings: [String: ColumnTitle] = [:]
        for (meaning, spellings) in titles {
            for title in spellings { meanings[NameWords.plain(title).joined()] = meaning }
        }
        return meanings
    }()

    private static let titles: [ColumnTitle: [String]] = [
        .role(.givenName): givenNames, .role(.familyName): familyNames, .role(.fullName): fullNames,
        .role(.identifier): ids + logins + addresses,
        .name: ["name", "nom", "nombre", "nome", "naam", "namn", "navn", "nume", "jméno", "이름"],
        .profile: ["institution", "department", "group", "groups", "section", "suspended", "middle name"],
    ]

    private static let givenNames: [String] = [
        "first", "first name", "first names", "given name", "given names", "forename", "forenames", "vorname", "prénom",
        "vorname(n)", "prénom(s)", "nombres", "voornaam", "imię", "förnamn", "fornavn", "etunimi", "křestní jméno",
        "keresztnév", "prenume", "ad",
        "adı", "nama depan", "όνομα", "имя", "ім'я", "名", "名字", "الاسم الأول", "שם פרטי",
    ]

    private static let familyNames: [String] = [
        "last", "last name", "surname", "family name", "nachname", "familienname", "nom de famille", "apellido",
        "apellidos", "primer apellido", "apellido 1", "apellido paterno", "cognome", "cognoms", "sobrenome", "apelido",
        "achternaam", "nazwisko", "efternamn", "efternavn",
        "etternavn", "sukunimi", "příjmení", "vezetéknév", "soyad", "soyadı", "nama belakang", "nama akhir", "επώνυμο",
        "επίθετο", "фамилия", "прізвище", "姓", "姓氏", "성", "الاسم الأخير", "اسم العائلة", "שם משפחה",
    ]

    private static let fullNames: [String] = [
        "student", "learner", "full name", "name (last, first)", "last name, first name", "vollständiger name",
        "nom complet", "nombre completo", "nome completo", "姓名", "氏名",
    ]

    private static let ids: [String] = [
        "id", "id number", "sis id", "sis user id", "integration id", "user id", "campus id", "university id",
        "banner id", "sid", "uid", "uin", "pid", "emplid", "student number", "student no", "matriculation number",
        "registration number", "roll number", "matrikelnummer", "matrikelnr", "id-nummer", "numéro d'identification",
        "numéro étudiant", "número de id", "número id", "codice identificativo", "matricola", "número de identificação",
        "numer id", "学号", "学籍番号",
    ]

    private static let logins: [String] = [
        "username", "login", "login id", "sis login id", "netid", "anmeldename", "nom d'utilisateur",
        "nombre de usuario", "gebruikersnaam",
    ]

    private static let addresses: [String] = [
        "email", "email address", "e-mail-adresse", "adresse de courriel", "dirección de correo", "dirección email",
        "indirizzo email", "e-mailadres", "endereço de email",
    ]
}
