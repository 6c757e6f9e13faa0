extension Rule {
    static let fileSize = Rule("file-size", at: "line 1", "The file is larger than 128 KiB.")
    static let fileEncoding = Rule("file-encoding", at: "the byte", "The file is not valid UTF-8, or contains a NUL.")
    static let controlCharacter = Rule(
        "control-character", at: "the character",
        "A control character, a text direction mark, or a character that only looks like a space.")
    static let escapedControl = Rule(
        "escaped-control", at: "the entity or value",
        "A YAML escape or an HTML entity that produces a control character.", severity: .warning)
    static let frontMatter = Rule(
        "front-matter", at: "line 1", "The file is empty, or its front matter is missing or not closed.")

    static let fileRules = [fileSize, fileEncoding, controlCharacter, escapedControl, frontMatter]

    static let yamlSyntax = Rule("yaml-syntax", at: "the token", "Invalid YAML.")
    static let yamlDuplicateKey = Rule("yaml-duplicate-key", at: "the later key", "A duplicate key in a mapping.")
    static let yamlAlias = Rule(
        "yaml-alias", at: "the anchor or alias", "A YAML anchor (&x) or alias (*x).")
    static let yamlTag = Rule("yaml-tag", at: "the value", "A YAML tag (!x).")
    static let yamlDepth = Rule(
        "yaml-depth", at: "the value", "A value nested more than \(YAMLReader.maximumDepth) levels deep.")
    static let yamlComment = Rule("yaml-comment", at: "the #", "An unquoted value is cut off by ` #`.")
    static let unknownKey = Rule("unknown-key", at: "the key", "An unknown key.")
    static let obsoleteSetting = Rule(
        "obsolete-setting", at: "the setting", "A setting that has no effect any more.", severity: .warning)
    static let missingKey = Rule("missing-key", at: "the block or mapping", "A required key is missing.")
    static let value = Rule(
        "value", at: "the value", "A value of the wrong kind, out of range, or not among the choices.")

    static let yamlRules = [
        yamlSyntax, yamlDuplicateKey, yamlAlias, yamlTag, yamlDepth, yamlComment, unknownKey, obsoleteSetting,
        missingKey, value,
    ]

    static let html = Rule("html", at: "the tag", "HTML that is not supported or not closed.")
    static let heading = Rule(
        "heading", at: "the heading", "A level 1 heading, or a section that is not allowed there.")
    static let openFence = Rule("open-fence", at: "the opening fence", "A block without a closing fence.")
    static let fencePlace = Rule(
        "fence-place", at: "the opening fence",
        "A lab block that is indented, or inside a list, block quote or `<details>`.")

    static let markdownExtension = Rule(
        "markdown-extension", at: "the marker",
        "A formula, diagram, emoji shortcode, malformed alert, or markup of MkDocs or Docusaurus.",
        severity: .warning)
    static let emphasis = Rule(
        "emphasis", at: "the symbol", "Emphasis that depends on the version of libcmark, as in `**5 €**each`.",
        severity: .warning)
    static let table = Rule(
        "table", at: "the row", "A table that is not recognised, or a row with too many cells.", severity: .warning)
    static let link = Rule("link", at: "the link", "A link whose target is missing or not allowed.", severity: .warning)
    static let footnote = Rule(
        "footnote", at: "the [^", "A footnote that is undefined, unused or defined twice.", severity: .warning)

    static let markdownRules = [
        html, heading, openFence, fencePlace, markdownExtension, emphasis, table, link, footnote,
    ]

    static let unknownBlock = Rule("unknown-block", at: "the word", "A misspelled block type.")
    static let infoString = Rule("info-string", at: "the token", "An invalid info string.")
    static let unknownAttribute = Rule(
        "unknown-attribute", at: "the word", "An unknown word or attribute in an info string.")
    static let missingTitle = Rule(
        "missing-title", at: "the opening fence", "A block without the title or file name that it needs.")
    static let blockPlace = Rule(
        "block-place", at: "the opening fence", "A block that is misplaced or repeated.")
    static let emptyText = Rule("empty-text", at: "the block or value", "A block, title or text without content.")
    static let blank = Rule("blank", at: "the {{", "A blank that is unclosed, incomplete or misplaced.")
    static let quizRight = Rule(
        "quiz-right", at: "the opening fence", "A quiz without a right option, or with fewer than two options.")
    static let optionOrder = Rule(
        "option-order", at: "the option", "An option such as \"All of the above\" that is shuffled.", severity: .warning
    )

    static let blockRules = [
        unknownBlock, infoString, unknownAttribute, missingTitle, blockPlace, emptyText, blank, quizRight, optionOrder,
    ]
}
