/// The order of Latin letters, digits and punctuation in English, as in the root collation of ICU 57.
///
/// `Tests/EndToEnd/conformance/mongodb` compares it with a server.
enum CollationTable {
    static let spaces = "\t\n\u{B}\u{C}\r\u{85} "
    static let punctuation = "_‗-‐‒–—―,;:!¡?¿.·'‘’‚‛‹›\"“”„‟«»()[]{}‖§¶@*/\\&#%‰†‡•‣"
    static let symbols = "`´^¯¨¸°©®+±÷×<=>¬|¦~⁄¤¢$£¥€"
    static let digits = "0123456789"
    static let letters = "abcdefghiıjklmnŋopqĸrstŧuvwxyzþʼ"

    /// Letters that differ from their spelling by less than any accent, in order.
    static let ligatures: [[(letter: Unicode.Scalar, spelling: String)]] = [
        [("æ", "ae"), ("ð", "d"), ("œ", "oe"), ("ß", "ss")], [("ſ", "s")],
    ]

    /// The combining marks in order, each with the lowercase letters that contain it: "áa" means that á is a and the mark.
    static let accents: [(mark: Unicode.Scalar, pairs: String)] = [
        ("\u{332}", ""),
        ("\u{313}", ""),
        ("\u{314}", ""),
        (
            "\u{301}",
            "áa ée íi óo úu ýy ćc ĺl ńn ŕr śs źz ǘü ǵg ǻå ǽæ ǿø ḉç ḗē ḯï ḱk ḿm ṍõ ṓō ṕp ṹũ ẃw ấâ ắă ếê ốô ớơ ứư"
        ),
        ("\u{300}", "àa èe ìi òo ùu ǜü ǹn ḕē ṑō ẁw ầâ ằă ềê ồô ờơ ừư ỳy"),
        ("\u{306}", "ăa ĕe ğg ĭi ŏo ŭu ḝȩ ặạ"),
        ("\u{302}", "âa êe îi ôo ûu ĉc ĝg ĥh ĵj ŝs ŵw ŷy ẑz ậạ ệẹ ộọ"),
        ("\u{30C}", "čc ďd ěe ľl ňn řr šs ťt žz ǎa ǐi ǒo ǔu ǚü ǧg ǩk ǰj ȟh"),
        ("\u{30A}", "åa ůu ẘw ẙy"),
        ("\u{308}", "äa ëe ïi öo üu ÿy ḧh ṏõ ṻū ẅw ẍx ẗt"),
        ("\u{30B}", "őo űu"),
        ("\u{303}", "ãa ñn õo ĩi ũu ṽv ẫâ ẵă ẽe ễê ỗô ỡơ ữư ỹy"),
        ("\u{307}", "ċc ėe ġg żz ȧa ȯo ḃb ḋd ḟf ḣh ṁm ṅn ṗp ṙr ṡs ṥś ṧš ṩṣ ṫt ẇw ẋx ẏy ẛſ"),
        ("\u{338}", "øo"),
        ("\u{327}", "çc ģg ķk ļl ņn ŗr şs ţt ȩe ḑd ḩh"),
        ("\u{328}", "ąa ęe įi ųu ǫo"),
        ("\u{304}", "āa ēe īi ōo ūu ǖü ǟä ǡȧ ǣæ ǭǫ ȫö ȭõ ȱȯ ȳy ḡg ḹḷ ṝṛ"),
        ("\u{335}", "đd ħh łl"),
        ("\u{305}", ""),
        ("\u{309}", "ảa ẩâ ẳă ẻe ểê ỉi ỏo ổô ởơ ủu ửư ỷy"),
        ("\u{30F}", "ȁa ȅe ȉi ȍo ȑr ȕu"),
        ("\u{310}", ""),
        ("\u{311}", "ȃa ȇe ȋi ȏo ȓr ȗu"),
        ("\u{31B}", "ơo ưu"),
        ("\u{321}", ""),
        ("\u{322}", ""),
        ("\u{323}", "ḅb ḍd ḥh ḳk ḷl ṃm ṇn ṛr ṣs ṭt ṿv ẉw ẓz ạa ẹe ịi ọo ợơ ụu ựư ỵy"),
        ("\u{324}", "ṳu"),
        ("\u{325}", "ḁa"),
        ("\u{326}", "șs țt"),
        ("\u{32D}", "ḓd ḙe ḽl ṋn ṱt ṷu"),
        ("\u{32E}", "ḫh"),
        ("\u{330}", "ḛe ḭi ṵu"),
        ("\u{331}", "ḇb ḏd ḵk ḻl ṉn ṟr ṯt ẕz ẖh"),
        ("\u{334}", ""),
    ]

    /// Characters that differ from their spelling at strength 3 only.
    static let variants: [(character: Unicode.Scalar, spelling: String, form: CollationElement.Form)] = [
        ("ĳ", "ij", .compatible), ("ŉ", "ʼn", .compatible), ("․", ".", .compatible), ("‥", "..", .compatible),
        ("…", "...", .compatible), ("\u{A0}", " ", .special), ("‑", "‐", .special), ("ª", "a", .special),
        ("º", "o", .special), ("™", "tm", .special), ("¹", "1", .special), ("²", "2", .special),
        ("³", "3", .special), ("¼", "1⁄4", .fraction), ("½", "1⁄2", .fraction), ("¾", "3⁄4", .fraction),
    ]
}
