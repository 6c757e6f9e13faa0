import Signatures

extension KeySet {
    /// The keys of each block that contains YAML, with the word after its opening fence.
    package static let blocks: [(name: String, keys: KeySet)] = BlockKind.allCases.compactMap { kind in
        kind.keys.map { (kind.rawValue, $0) }
    }

    fileprivate init(
        _ block: BlockKind, _ keys: [YAMLKey], exactlyOne: [String] = [], atLeastOne: [String] = [],
        notBoth: [String] = []
    ) {
        self.init(block.phrase, keys, exactlyOne: exactlyOne, atLeastOne: atLeastOne)
        self.notBoth = notBoth
        mayBeEmpty = block == .show || ViewBlock.Kind(rawValue: block.rawValue)?.defaultTitle != nil
    }
}

extension BlockKind {
    /// Nil if the block does not contain YAML.
    var keys: KeySet? {
        switch self {
        case .step: .step
        case .quiz: .quiz
        case .goal: .goal
        case .controls: .controls
        case .quantity: .quantity
        case .show: .show
        case .enhancement: .enhancement
        case .chart: .chart
        case .table: .table
        case .timeline: .timeline
        case .topology, .replication: KeySet(self, [.optionalCaption])
        case .shell, .setup, .given, .solution, .wrong, .output, .check, .claim, .fill, .hint, .passed, .alert,
            .exercise, .exerciseAnswer, .exerciseWrong, .exerciseVariant, .pin, .guide, .file:
            nil
        }
    }
}

extension KeySet {
    fileprivate static let step = KeySet(
        .step,
        [
            YAMLKey(
                "id", .pattern(Slug.pattern),
                "Identifies the step in recorded work; by default the heading in lowercase with hyphens."),
            YAMLKey("minutes", .count(0...1_000), "How long a learner needs; by default \(Step.defaultMinutes)."),
            YAMLKey("points", .count(0...10_000), "The sum of the parts' points; 0 marks a step that is only read."),
            YAMLKey("enhancement", .text, "The id of an enhancement, as `topic.name`."),
            YAMLKey("modes", .list(.cases(of: Mode.self)), "The modes in which the step is played; by default all."),
            .data("Files that are loaded into collections before the step's setup."),
            YAMLKey(
                "connection", .address,
                "The address at which checks begin, such as `shard-01-a/admin`; by default the lab's."),
            YAMLKey("needs", .list(.text), "The ids of earlier steps that must have passed."),
            YAMLKey(
                "allow", .list(.text),
                "What learners may change, such as `traffic.rate(shop)` or `documents(shop.carts)`."),
            YAMLKey(
                "fixed", .list(.text), "What else learners may not change, such as `traffic.configure(api).timeout`."),
            YAMLKey("accepts", .mapping(risks), "The risks that a solution may have, each with a reason for learners."),
            .rejects("The risks that cost the step's checks their points."),
            YAMLKey("help", .cases(of: StepHelp.self), "`words` lists the methods that the first solution uses."),
            YAMLKey("scene", .registered(.scene), "The scene to show; by default the lab's."),
            YAMLKey("parts", .list(.text), "The subjects that the scene shows, such as services or replica sets."),
            YAMLKey(
                "wait", .pattern("^[1-9][0-9]{0,2}[smh]$"),
                "The time that passes after each action in the scene, such as `10s`."),
            YAMLKey(
                "reveal", .list(.text),
                "What stays hidden until it is introduced: parts of the scene, `tasks`, `clock`, `scene`."),
            YAMLKey("dashboard", .text, "The id of an earlier step whose dashboard is shown again."),
            YAMLKey("caption", .text, "A line above the dashboard, whose `{{= values}}` are always current."),
            YAMLKey(
                "playback", .choice(["incident"]),
                "`incident` plays the lab's setups in the scene, from the case's trigger."),
            YAMLKey("showGoal", .flag, "Offers the Goal button, which outlines the solution in the scene."),
        ])

    private static let risks: KeySet = KeySet(
        "`accepts`",
        RiskKind.allCases.map {
            YAMLKey($0.rawValue, .prose, "Why it is acceptable that \($0.definition.condition).")
        })

    fileprivate static let quiz = KeySet(
        .quiz,
        [
            YAMLKey("ask", .prose, "The question.", required: "Add the question: `ask: ...`"),
            YAMLKey("options", .list(.mapping(option)), "The answers to choose from."),
            YAMLKey("answer", .expression, "An expression whose value is the right answer."),
            YAMLKey("text", .either([.prose, .list(.prose)]), "The right answer as plain text, or its spellings."),
            YAMLKey("model", .prose, "A model answer. Learners write a few sentences, which staff grade."),
            YAMLKey("within", .number(atLeast: 0), "How far off a number may be.", appliesTo: "answer"),
            YAMLKey("unit", .text, "The only unit that may follow the number, such as `MB`.", appliesTo: "answer"),
            YAMLKey("wrong", .list(.mapping(mistake)), "Likely wrong answers.", appliesTo: "answer", "text"),
            YAMLKey("why", .prose, "What learners read after any other wrong answer.", appliesTo: "answer", "text"),
            YAMLKey("waits", .flag, "Hides the question until the one before it has been answered correctly."),
            YAMLKey("predict", .flag, "Asks the question before an experiment, and judges it afterwards."),
            YAMLKey("when", .expression, "An expression that becomes true at the event that settles a prediction."),
            YAMLKey("after", .expression, "The command that runs a prediction's experiment."),
            YAMLKey("result", .prose, "A few words on what happened, shown beside the prediction."),
            YAMLKey("explain", .prose, "The explanation of a prediction's result."),
        ], exactlyOne: ["options", "answer", "text", "model"])

    private static let mistake = KeySet(
        "an entry of `wrong`",
        [
            YAMLKey("answer", .expression, "An expression whose value is a wrong answer."),
            YAMLKey("text", .either([.prose, .list(.prose)]), "A wrong answer as plain text, or its spellings."),
            YAMLKey("why", .prose, "Why the answer is wrong.", required: "Say why this answer is wrong: `why: ...`"),
        ], exactlyOne: ["answer", "text"])

    private static let option = KeySet(
        "an option",
        [
            YAMLKey("text", .prose, "The answer.", required: "Add the text of the option: `text: ...`"),
            YAMLKey("right", .flag, "Marks a right answer."),
            YAMLKey("rightIn", .list(.text), "The cases in which the answer is right."),
            YAMLKey(
                "why", .prose, "Why the answer is wrong, or right.",
                required: "Say why this option is wrong, or mark it `right: true`", unless: "right"),
            YAMLKey("last", .flag, "Keeps the option at the end when the options are shuffled."),
        ])

    fileprivate static let goal = KeySet(
        .goal,
        [
            YAMLKey(
                "value", .expression, "The expression to measure.",
                required: "Add the expression to measure: `value: ...`"),
            YAMLKey(
                "better", .cases(of: GoalBlock.Better.self), "Whether the value is minimised or maximised.",
                required: "Add `better: lower` or `better: higher`"),
            YAMLKey("par", .number(atLeast: 0), "The value that earns all points; by default the best solution's."),
            YAMLKey("unit", .text, "`%`, `s`, `ms`, `MB`, `$` or a plural noun."),
        ])

    fileprivate static let quantity = KeySet(
        .quantity,
        [
            YAMLKey(
                "value", .expression, "The expression to show. It may use the check's constants.",
                required: "Add the expression to show: `value: ...`"),
            YAMLKey("unit", .text, "`%`, `s`, `ms`, `MB`, `$` or a plural noun."),
            YAMLKey(
                "label", .prose, "What the figure is, such as `Busiest shard`.",
                required: "Add the name of the figure: `label: ...`"),
            YAMLKey("atLeast", .expression, "The lower limit, as an expression. The default is the check's."),
            YAMLKey("atMost", .expression, "The upper limit, as an expression. The default is the check's."),
            YAMLKey("marks", .text, "The scene's measure on which the limit is drawn."),
        ], notBoth: ["atLeast", "atMost"])

    fileprivate static let show = KeySet(
        .show,
        [
            YAMLKey("of", .text, "Applies only to runs that start on a line of the check with this name."),
            YAMLKey("skip", .count(0...86_400), "The seconds to leave out at the start of the run."),
            YAMLKey("when", .expression, "An expression that becomes true at the deciding moment."),
            YAMLKey("peak", .expression, "An expression that is highest at the deciding moment."),
            YAMLKey("scene", .registered(.scene), "The scene to show; by default the step's."),
            YAMLKey("parts", .list(.text), "What the scene shows; by default the step's parts."),
        ], notBoth: ["when", "peak"])

    fileprivate static let enhancement = KeySet(
        .enhancement, [.capability, .source, YAMLKey("section", .prose, "The section of the source.")])

    fileprivate static let chart = KeySet(
        .chart,
        [
            .caption, .series,
            YAMLKey("x", .text, "Has no effect: the horizontal axis is the time."),
            YAMLKey("y", .text, "Has no effect: the vertical axis is the value of the metric."),
            YAMLKey("type", .choice(["line", "bar", "area"]), "How the values are drawn."),
            YAMLKey("rate", .flag, "Shows a counter's increase per second."),
            YAMLKey("max", .number(atLeast: 0), "On a dashboard, the vertical axis reaches at least this value."),
            YAMLKey("atLeast", .number(atLeast: 0), "Draws a goal line. Lower values miss the goal."),
            YAMLKey("atMost", .number(atLeast: 0), "Draws a goal line. Higher values miss the goal."),
            .window, .place, .tab,
        ], atLeastOne: ["series"], notBoth: ["atLeast", "atMost"])

    fileprivate static let table = KeySet(
        .table,
        [
            .caption, .series,
            YAMLKey("rows", .expression, "An expression that gives documents."),
            YAMLKey("columns", .list(.text), "The fields to show."),
            .window, .place, .tab,
        ], atLeastOne: ["series", "rows"])

    fileprivate static let timeline = KeySet(
        .timeline,
        [.optionalCaption, YAMLKey("namespace", .text, "Shows only the migrations of this collection."), .window, .tab])
}

extension YAMLKey {
    fileprivate static let caption = YAMLKey("title", .prose, "The caption.", required: "Add a caption: `title: ...`")
    fileprivate static let optionalCaption = YAMLKey("title", .prose, "The caption.")
    fileprivate static let series = YAMLKey("series", .registered(.metric), "The name of a metric.")
    fileprivate static let window = YAMLKey("last", .text, "Shows only this much virtual time, such as `1h`.")
    fileprivate static let tab = YAMLKey("tab", .text, "The dashboard's tab that shows it, in place of the scene.")
    fileprivate static let place = YAMLKey(
        "place", .choice(["text", "pinned", "scene"]),
        "Where the page shows it: in the step's text, pinned there until the step ends, or in place of the scene.")
}
