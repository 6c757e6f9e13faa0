/// The description of a command's `--json` output. CommandReferenceTests compares it with what the program prints.
struct JSONOutput: Sendable {
    let title: String
    let commands: [String]
    let summary: String
    /// Fields of nested objects are named in backquotes in the description.
    let fields: KeyValuePairs<String, String>

    init(_ title: String, of commands: [String], _ summary: String, _ fields: KeyValuePairs<String, String>) {
        self.title = title
        self.commands = commands
        self.summary = summary
        self.fields = fields
    }

    static let all = [
        run, list, report, progress, classReport, verify, learners, learnerExport, lint, test, sandbox, keys, storeCopy,
        lti,
        bench, version,
    ]

    private static let run = JSONOutput(
        "run --json", of: ["run", "shell"],
        "One object per line, also from `shell`. Its `type` is in the first column. Other types, such as `notice` and "
            + "those of views like `:status`, have only a `text`.",
        [
            "welcome, end": "in a lab: `lab`, `mode`, the current `step`, `steps`, `points`, `of` and `finished`",
            "step": "a step's page: `step`, `id`, `title`, `points`, `commands`, `goals`, `constraints` and `text`",
            "input, echo, output": "the `text` of an input, of a command that it ran, and of its result",
            "error, failed, refused, problem": "a `text` that says why an input did not succeed",
            "verdicts": """
            the `verdicts` of a check, each with `part`, `title`, `holds`, `points`, `of`, `reasons` and `quantity`. \
            While one with the `part` `constraint` does not hold, checks and goals have no points. \
            A reason has a false `assertion`, its values in `details`, and a `message`. A quantity has `value`, \
            `unit`, `atLeast` or `atMost`, and `text`
            """,
            "broken": "a condition that had to be kept no longer holds: `title` and `reasons`",
            "scenarioChanged": "the learner has changed a fixed scenario: `text`, and how many `inputs` to undo",
            "points":
                "`points` has the `step`, its `points` and their maximum in `of`, and the lab's `total` and `totalOf`",
            "finished": "the lab's `points`, and the maximum in `of`",
            "passed, gaveUp, entered":
                "the number of the `step`; when it is passed, the explanation in `why`, and the review in `risks`: `id`, `subject`, `message`, and the reason if it is `accepted`",
            "settled":
                "the number of the `quiz`, what was `predicted` unless it was skipped, what happened in `text`, `right` and `why`",
            "answered": "`quiz`, whether the answer is `right`, and `why`",
            "hint, solution": "a hint's `text`, `number`, `of` and `cost`; the `solutions`",
            "filled, revealed": "the `blank` and its `text`, with its `file` or `cost`",
            "tried": "the `number` of the try, its settings as `text`, and `verdicts`, which award nothing",
            "exercised": """
            the `number` of the exercise, whether it is `right`, the verdict as `text`, and advice and notes in `why`. \
            A query has the tables `result` and, except in exams and expert mode, `expected`, each with `size`, \
            `columns` and `rows`. A row has `cells`, and may have a `mark`: `same`, `differs`, `extra`, `missing` or \
            `misplaced`. Columns and cells have `text` and `isWrong`. A write has `changes`, each with `collection`, \
            `subject` (`document`, `index` or `collection`), `kind` (`inserted`, `changed` or `deleted`) and such tables
            """,
            "undone": "the number of `inputs` that were undone, and their `text`",
            "driverPort": "a `text` with the connection string of `--driver-port`",
        ])

    private static let list = JSONOutput(
        "list --json", of: ["list"], "An array of labs, or with `--courses` or `--packs`, of courses or packs.",
        [
            "id, title, minutes, points, modes": "of a lab or a course",
            "difficulty, steps": "of a lab",
            "edition": "changes only when something in the lab that affects scoring changes",
            "source, pack": "`own`, `pack` or `bundled`; the name of the pack",
            "labs": "the labs of a course or a pack",
            "optional": "those of a course's labs that do not count for finishing it, nor for its minutes and points",
            "name, path, courses, requires": "of a pack; `requires` lists the packs that it needs",
            "problem": "why the entry cannot be used",
        ])

    private static let report = JSONOutput(
        "report --json", of: ["report"], "An object.",
        [
            "folder, files": "what was written",
            "learner, lab": "whose work the page shows",
            "points, of, passed, steps": "the points and the passed steps, each with its maximum",
            "writtenPoints": "the points for written answers that these leave out, if any",
            "digest": "the digest of the submission",
            "accepted, reason": "for a submission file: whether `verify` accepts it; why not",
        ])

    private static let progress = JSONOutput(
        "progress --json", of: ["progress"],
        "An array of attempts. With `--not-started`, each entry has only a `learner`. With `--courses`, each has "
            + "`learner`, `course`, `points`, the number of required labs that are `done`, the `next` lab, its `labs`, and the ids of any `optional` ones. With `--skills`, "
            + "each has `learner`, `puzzle`, `level`, `lastInput`, and how many of the `cases` are `solvedWithoutHints`.",
        [
            "learner, lab, course, mode, practice": "whose attempt it is, and how it is played",
            "recordedAs": "the name that the work was recorded under, after a rename or merge",
            "attempt": "2 or more if the learner started the lab over",
            "points, of, passed, steps": "the points and the passed steps, each with its maximum",
            "inputs, began, lastInput": "the number of inputs; the times of the start and of the last input",
            "step, openTasks": "the current step, from 1, and its tasks that are not done",
            "givenUpSteps": "how many steps were given up, if any",
            "doneNotChecked": "whether only a check is missing to pass the step",
            "stuck": "whether the learner was stuck at the last input",
            "otherEdition": "true if the lab has changed since it was played",
        ])

    private static let classReport = JSONOutput(
        "class --json", of: ["class"], "An object.",
        [
            "learners, refused": "the numbers of learners and of refused submissions",
            "labs": """
            for each `lab`: its `learners`, how many are `done` and `tookHelp`, the median `points` and \
            `workedSeconds`, the maximum points in `of`, and the `writtenPoints` that these leave out, if any
            """,
            "checks": """
            for each `check` that failed: `lab`, `step`, the `learners` for whom it failed, those for whom it is \
            still `unsolved`, and how many `times` it failed
            """,
            "work": """
            each learner's best attempt on each lab: `learner`, `file`, `lab`, `points`, `of`, `passed`, `steps`, \
            `workedSeconds`, `hints`, `revealedBlanks`, `solutions`, `givenUpSteps`, and the failing checks in `stuck`
            """,
            "work.otherHelp, work.openStep": "as in [`verify --json`](#verify---json)",
            "equalInputs":
                "submissions with identical inputs: `lab`, `inputs`, `files`, and whether they have the `sameTimes`",
            "grades": "for a class in a store: all grades, each like `grade` in [`verify --json`](#verify---json)",
            "notStarted": "with a roster or a store: the names of those who have not started",
        ])

    private static let verify = JSONOutput(
        "verify --json", of: ["verify"],
        "An array with an object for each submission. A refused file has the fields that could be read.",
        [
            "file, gradedBy": "the submission; the lab that it was graded against",
            "due": """
            with a deadline: the `points` reached by then, and those that came `later`; `attempt` and `mode` if one of \
            `otherAttempts` counts
            """,
            "grade": """
            for a class in a store: the grade that counts for this `learner` and `lab`, with late credit and scaling: \
            `points`, `of`, whether it is `excused` or `overridden`, and the number of `ungradedAnswers`, if any
            """,
            "clockAhead": "true if the learner's clock was ahead of this machine's",
            "doubt": "why it gets no grade until you decide, and the option that counts it",
            "openStep": """
            where unfinished work ends: `step`, `openTasks`, `doneNotChecked`, `stuck`, and the step's `inputs`, \
            `seconds`, `secondsWithoutProgress` and `errorsInARow`
            """,
            "otherAttempts": "the other attempts in the file, each like `result`",
            "otherHelp":
                "help in other attempts: `mode`, `attempt`, `practice`, `hints`, `revealedBlanks`, `solutions`, `givenUpSteps`",
            "result.accepted, .reason": "whether it is accepted; why not",
            "result.unconfirmed":
                "for work of an earlier release: each `step` whose `claimedPoints` or `claimedPass` exceeds its `replayedPoints` or `replayedPass`",
            "result.learner, .course, .lab, .mode": "as recorded when the attempt started",
            "result.recordedAs": "the name that the work was recorded under, if it was submitted under another",
            "result.attempt": "2 or more if the learner started the lab over",
            "result.points, .of": "the points as confirmed by the replay or by `--accept`, and the maximum",
            "result.steps": "for each step: `id`, `passed`, `points`, `of`, and `gaveUp` if it was given up",
            "result.written":
                "if the lab has written questions: its `logic`, the `seed`, and the `questions`, each with an `id`, its points in `of`, and the `versions` of its answer",
            "result.inputs, .lastInput": "the number of inputs; the time of the last one",
            "result.behaviour, .logic":
                "the version of the simulation; a hash of the parts of the lab that affect scoring",
            "result.labCase": "the id of the learner's case",
            "result.uncheckedPoints": "after a deadline: what a check at the deadline would have added",
            "result.salt": "for work in a class: the value that gives its members their own numbers in the lab",
            "result.activity.began, .ended, .reached":
                "the times of the first input, the last input, and the last change of points",
            "result.activity.worked": "seconds of work, without pauses of more than ten minutes",
            "result.activity.clockWentBack": "whether the clock was set back during the attempt",
            "result.activity.hints, .revealedBlanks, .solutions, .givenUpSteps": "help used in this attempt",
            "result.activity.ownCommands": "the number of commands that the lab does not show",
            "result.activity.failures":
                "checks that failed: `step`, `part`, `title`, `times`, and whether they were `solved` or only `unanswered`",
            "result.activity.history": "`clock` and `points` after each change of points",
            "result.activity.inputsHash, .timedInputsHash":
                "equal for identical inputs, and for identical inputs at identical times",
            "result.activity.startHash": "equal for attempts whose first inputs and their times are identical",
        ])

    private static let learners = JSONOutput(
        "learners list --json", of: ["learners list"], "An array of learners.",
        [
            "id": "the value for `--learner` that selects this learner",
            "name, person": "the display name; the number in `id:NUMBER`",
            "since, attempts": "when the learner joined or began; the number of attempts",
        ])

    private static let learnerExport = JSONOutput(
        "learners export as JSON", of: ["learners export"], "An object. This command needs no `--json`.",
        [
            "learner": "`id`, `name`, `person`, `since` and the number of `attempts`",
            "attempts": "for each attempt: `id`, `header`, `began`, and every input in `journal`",
            "records": "the learner's other rows by table, such as memberships and help requests",
            "history": "the lines typed at a terminal",
        ])

    private static let lint = JSONOutput(
        "lint --json", of: ["lint"], "An array of diagnostics.",
        [
            "path, line, column": "where the mistake is",
            "severity, rule": "`error` or `warning`; the name of the [rule](Lint.md)",
            "message, remedy": "what is wrong; how to fix it",
        ])

    private static let test = JSONOutput(
        "test --json", of: ["test"], "An array with a report for each lab.",
        [
            "lab, path, steps, seeds": "the lab, its file, and the numbers of steps and seeds",
            "cases, results.case": "in a lab with cases: the ids of those that were tested; the case of a result",
            "results.kind, .subject": "the kind of test; the solution, wrong answer or check that it tested",
            "results.step, .stepNumber, .line": "the step's title and number; the line in the lab's file",
            "results.lab, .learner, .mode": "the lab, the learner whose seed was used, and the mode",
            "results.failure, .warning": "why the test failed; a finding that does not fail the lab",
            "results.advice": "with `--advice`: the advice, each after the title of its check",
        ])

    private static let sandbox = JSONOutput(
        "sandbox --json", of: ["sandbox"], "One line, printed when the cluster accepts connections.",
        [
            "uri, port, pid": "the connection string, the first port, and the process id",
            "nodes": "the `name` and `port` of each node that has a port",
            "web": "with `--web`: the URL of the page",
        ])

    private static let keys = JSONOutput(
        "keys --json", of: ["keys"],
        "An object with the number of `documents`, the `order` field, `notes` on the data, the number of `shards`, `indexes` and `keys`. An index has its `key`, and in `queries` the number of each `query` with the documents `examined`, and `examinedWithout` it. Each key has these fields. Shares are between 0 and 1.",
        [
            "key, refused": "the key, and why MongoDB would not shard by it, or null",
            "verdict": "`ruledOut`, `tradeOff` or `notRuledOut`",
            "distinctValues": "the number of its values in the file",
            "largestValue, largestValueBytes":
                "the share of the most frequent value; with `--size`, its size if it occurs 20 times",
            "hottestChunk": "the busiest chunk's share of the inserts; null without an order, or below 2,000 documents",
            "queries":
                "`routing` (`one`, `range` or `all`), the share of chunks needed in `typicalChunks` and `mostFrequentChunks`, and the shards asked in `shards` and `shardsForLargest`",
            "warnings": "`id`, `message`, `rulesOut`, and the `lab` and `step` that teach it",
            "unchecked":
                "open questions: `id` (`splitting`, `inserts`, `queries`, `acceptance` or `changes`), `message`, and the `option` that settles it, or null for a larger sample",
            "commands": "the lines for mongosh; none for a key that is ruled out",
            "rehearsal": """
            beside `keys`, with `--rehearse`: `key`, `copySpeed`, `rate`, `rangeBytes`, `balancer` and `resharding`. \
            The last two have `seconds`, `even`, `shards` (`name`, `bytes`, `peakDiskBytes`), `jumboBytes`, \
            `jumboChunks` (`min`, `max`, `value`, `bytes`) and `queries` (`p95BeforeMs`, `p95MeanwhileMs`, `p95AfterMs`, \
            `minThroughput`). `resharding` also has `numInitialChunks`
            """,
        ])

    private static let storeCopy = JSONOutput(
        "store copy --json", of: ["store copy"], "An object.",
        [
            "from, to": "the stores, without passwords",
            "rows, tables": "the number of rows in all, and for each table",
        ])

    private static let lti = JSONOutput(
        "lti --json", of: ["lti add", "lti invite", "lti list", "lti update", "lti remove", "lti rotate-key"],
        "An object.",
        [
            "platform": """
            from `add`, `update` and `remove`: `id`, `name`, `issuer`, `clientID`, `authURL`, `tokenURL`, `jwksURL`, \
            `deployments`, `serviceOrigins`, and `audience`, which can be null
            """,
            "platforms": "from `list`: an array of platforms",
            "tool": """
            from `add`, `update` and `list`: `loginURL`, `launchURL`, `deepLinkingURL`, `jwksURL` and \
            `canvasConfiguration`; null if the server's address is not known
            """,
            "url": "from `invite`: the registration link",
            "keyID": "from `rotate-key`: the id of the new key",
        ])

    private static let bench = JSONOutput(
        "bench run --json", of: ["bench run"], "An array of measurements.",
        [
            "name, value, unit": "the measurement",
            "better, wanted": "`lower` or `higher`; a goal, not a requirement",
            "conditions": "what was measured, and on which machine",
            "peers": "the `name` and `value` of other software that was measured in the same run",
        ])

    private static let version = JSONOutput(
        "version --json", of: ["version"], "An object.",
        [
            "version, commit": "the release, and the commit that it was built from",
            "build": "`release`, `quick` or `debug`",
            "behaviour": "the version of the simulation and scoring rules",
            "labFormat, submission, pack, progressDatabase": "the versions of the file formats",
        ])
}
