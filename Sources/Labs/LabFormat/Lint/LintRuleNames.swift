extension Rule {
    static let stepMissing = Rule("step-missing", at: "line 1", "A lab without steps.")
    static let stepUnchecked = Rule(
        "step-unchecked", at: "the step's heading",
        "A step that has no check, exercise, quiz, fill or goal and is not marked `points: 0`.")
    static let stepUnsolved = Rule(
        "step-unsolved", at: "the step's heading",
        "A step with checks but no solution, or an exercise without an answer.")
    static let duplicateID = Rule("duplicate-id", at: "the later one", "Two steps or enhancements with the same id.")
    static let stepNeeds = Rule("step-needs", at: "the id", "`needs` or `dashboard` does not refer to an earlier step.")
    static let caseID = Rule(
        "case-id", at: "the id", "A case that is not declared, or is declared twice.")
    static let caseParts = Rule(
        "case-parts", at: "the step's heading or the quiz",
        "A case without a solution or a right option, or a step whose hints, quizzes or help reveal the case.")
    static let incidentPlayback = Rule(
        "incident-playback", at: "the value of `playback`",
        "A playback without setups or without a scene, or before the learner has found the case.")
    static let stepModes = Rule(
        "step-modes", at: "the step's heading", "A step with a mode that its lab does not list.")
    static let duplicateTitle = Rule(
        "duplicate-title", at: "the later title",
        "Two checks, goals, exercises or wrong answers of a step with the same title.")
    static let points = Rule("points", at: "the points", "Points that do not add up.")
    static let minutes = Rule("minutes", at: "the lab's minutes", "The steps' minutes do not add up to the lab's.")
    static let repeatedHint = Rule(
        "repeated-hint", at: "the later hint", "A hint that repeats another hint in the lab.")
    static let wrongFails = Rule(
        "wrong-fails", at: "the title", "`fails=` does not refer to a check or constraint of the step.")
    static let keepUnproven = Rule(
        "keep-unproven", at: "the opening fence", "A `check keep` or `check constraint` that no wrong answer breaks.")
    static let outputPlace = Rule(
        "output-place", at: "the opening fence", "An `output` block that does not follow a `shell` block.")
    static let scenarioEntry = Rule(
        "scenario-entry", at: "the entry",
        "An entry of `allow` or `fixed` that names nothing, or is in a lab whose scenario or documents are open."
    )

    static let stepRules = [
        stepMissing, stepUnchecked, stepUnsolved, duplicateID, stepNeeds, caseID, caseParts, incidentPlayback,
        stepModes, duplicateTitle, points, minutes, repeatedHint, wrongFails, keepUnproven, outputPlace, scenarioEntry,
    ]

    static let shellSyntax = Rule("shell-syntax", at: "the token", "Commands, checks or expressions that do not parse.")
    static let shellOption = Rule(
        "shell-option", at: "the value", "An option that its method does not have, or `$doc` for `$$doc`.",
        severity: .warning)
    static let shellName = Rule(
        "shell-name", at: "the name", "A namespace, method or variable that the shell does not know.")
    static let checkEmpty = Rule("check-empty", at: "the opening fence", "A check or claim that asserts nothing.")
    static let checkConstant = Rule(
        "check-constant", at: "the assertion",
        "An assertion that is always true, or an assignment used as one.")
    static let checkAction = Rule(
        "check-action", at: "the expression",
        "An action that is written as an assertion, or an assertion inside a loop.",
        severity: .warning)
    static let advice = Rule(
        "advice", at: "the comment", "Advice that is misplaced, incomplete or never shown.", severity: .warning)
    static let quantityLimit = Rule(
        "quantity-limit", at: "the opening fence or the limit",
        "A quantity without a limit. One that differs from the check's is a warning.")
    static let plainAnswer = Rule(
        "plain-answer", at: "the expression", "An answer that looks like a date, range or list but is calculated.",
        severity: .warning)
    static let templateTag = Rule(
        "template-tag", at: "the tag", "A tag in a `file` block that is incomplete, or has no partner.")
    static let shellRules = [
        shellSyntax, shellName, shellOption, checkEmpty, checkConstant, checkAction, advice, quantityLimit, plainAnswer,
        templateTag,
    ]

    static let variableUndeclared = Rule(
        "variable-undeclared", at: "the ${", "`${x}` refers to an undeclared variable.")
    static let variableUnused = Rule(
        "variable-unused", at: "the variable", "An unused variable.", severity: .warning)
    static let variableInCode = Rule(
        "variable-in-code", at: "the ${", "A variable in an ordinary code block, where it is not replaced.",
        severity: .warning)
    static let variableValue = Rule(
        "variable-value", at: "the value", "A variable whose values cannot be drawn or would break a command.")
    static let secretShown = Rule(
        "secret-shown", at: "the variable", "A text that shows a secret variable before its step has passed.")

    static let variableRules = [variableUndeclared, variableUnused, variableInCode, variableValue, secretShown]

    static let unknownEnhancement = Rule("unknown-enhancement", at: "the id", "An enhancement that is not defined.")
    static let unknownLab = Rule(
        "unknown-lab", at: "the id", "A lab that is not in the folder, or comes too late in a course.")
    static let unknownMetric = Rule(
        "unknown-metric", at: "the value", "A `series` that is not a metric.")
    static let pictureKey = Rule(
        "picture-key", at: "the value", "A key of a `chart` or `table` block that has no effect.", severity: .warning)
    static let unknownScene = Rule("unknown-scene", at: "the name", "A scene that the program does not have.")

    static let libraryRules = [unknownEnhancement, unknownLab, unknownScene, unknownMetric, pictureKey]

    static let imageFile = Rule(
        "image-file", at: "the image",
        "An image that is missing, outside the folder, too large, damaged, or not PNG, JPEG or SVG.")
    static let imageDescription = Rule("image-description", at: "the image", "An image without a description.")
    static let svgContent = Rule(
        "svg-content", at: "the image", "An SVG with a script, an external reference or an unsupported element.",
        severity: .warning)

    static let imageRules = [imageFile, imageDescription, svgContent]
}
