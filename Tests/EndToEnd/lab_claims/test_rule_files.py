"""Compares rule files, their templates and their alerts with promtool."""

import json
import re

import pytest
import yaml

from .prometheus import EPOCH, dump, label_text, play, promtool, promtool_test, read_series

RULE_FILE = """\
groups:
  - name: web
    rules:
      - alert: Errors
        expr: |
          sum by (job) (rate(http_requests_total{code=~"5.+", job!='a'}[5m] offset 1m))
            / on (job) sum by (job) (up) > bool 0.05
        for: 1m30s
        labels: { severity: page }
        annotations:
          summary: Requests fail
      - { alert: Down, expr: absent(up), for: 0 }
"""


def check_files(program, texts):
    lines = [
        f'files.write("r.yml", {json.dumps(text)}); emit(attempt(() => prometheus.testRules("r.yml").rules))'
        for text in texts]
    return play(program, ['traffic.service("web", { time: "1ms" }); wait("3m")', *lines])


def test_promtool_accepts_every_file_that_we_accept(program, rng, sample):
    words = [*"(){}[]:,-*+?|\\'\"#&!._ \n05e", "", "  ", "null", "(?", "{2}", "__name__", "by", "é", "for: ", "- "]
    texts = [RULE_FILE]
    for _ in range(sample(500, 2000)):
        start = rng.randrange(len(RULE_FILE))
        texts.append(RULE_FILE[:start] + rng.choice(words) + RULE_FILE[start + rng.choice([0, 0, 1, 3, 8]):])
    accepted = [text for text, reply in zip(texts, check_files(program, texts), strict=True) if "error" not in reply]
    assert accepted[0] == RULE_FILE
    assert len(accepted) > len(texts) / 20
    paths = [program.folder / f"{index}.yml" for index in range(len(accepted))]
    for path, text in zip(paths, accepted, strict=True):
        path.write_text(text)
    result = promtool("check", "rules", *paths)
    assert result.returncode == 0, result.stderr
    assert "FAILED" not in result.stderr


def test_a_mistake_in_a_file_has_its_line_and_column(program):
    def summary(template):
        return RULE_FILE.replace("Requests fail", f"'{template}'")

    def label(template):
        return summary(template).replace("        labels: { severity: page }", "").replace("annotations", "labels")

    many = "".join(f"      - {{ alert: A{number}, expr: up }}\n" for number in range(200))
    mistakes = [
        (RULE_FILE.replace("(up) >", "(up[1m]) >"), 7, 38, "range vector"),
        (RULE_FILE.replace("absent(up)", '"absent(up{a=\\"b\\"} !)"'), 12, 50, "Unexpected character"),
        (RULE_FILE.replace("1m30s", "5 min"), 8, 14, "not a valid duration"),
        (RULE_FILE.replace("for: 1m30s", "keep_firing_for: 1m"), 8, None, "valid in Prometheus"),
        (RULE_FILE.replace("        for: 1m30s", "       for: 1m"), 8, 8, "Expected"),
        (RULE_FILE.replace("absent(up)", "\"{__name__=~'up|pro.*'} * 2\""), 12, 54, "several series"),
        (RULE_FILE.replace("Down", "Down?"), 12, None, "question mark"),
        (RULE_FILE.replace("severity: page", "<<: defaults"), 9, 19, "can only merge"),
        (RULE_FILE + many, 111, 9, "at most 100 rules"),
        ("groups: " + "[" * 30_000, 1, 109, "nested too deeply"),
        ("- " * 30_000, 1, 203, "nested too deeply"),
        (summary("{{ $label.job }} is down"), 11, 24, "$label is not defined"),
        (summary("It is {{ $value }"), 11, 27, "not closed"),
        (summary("{{ $value * 100 }}"), 11, 31, "no arithmetic"),
        (summary("{{ $value/100 }}"), 11, 30, "no arithmetic"),
        (RULE_FILE.replace("Requests fail", "x {{ printf '%.2f' $value }}"), 11, 32, "needs double quotes"),
        (summary("{{ if $value }}x"), 11, 24, "needs {{ end }}"),
        (summary("{{ " + "(" * 20_000 + " }}"), 11, 45, "at most 20 levels"),
        (label("{{ if $value }}x{{ end }}"), 11, 24, '"if" is template syntax'),
        (summary("{{ $value | humanise }}"), 11, 33, "humanise is not defined"),
        (label('{{ printf "%f %f" $value }}'), 11, 24, "takes 2 values"),
        (label("{{ $value" + " | humanize" * 10 + " }}"), 11, 21, "at most 10 stages"),
        (RULE_FILE.replace("        for: 1m30s", "\u00a0" * 8 + "for: 1m"), 8, 1, "no-break space"),
        (RULE_FILE.replace("for: 1m30s", "for:\u00a01m"), 8, 13, "no-break space"),
        (RULE_FILE.replace("1m30s", "1m\u200b"), 8, 16, "zero-width space"),
        (RULE_FILE.replace("1m30s", "1m\x1b"), 8, 16, "U+001B"),
        (RULE_FILE.replace("- { alert: Down, expr: absent(up), for: 0 }", "  alert: Down"), 12, 9, "Duplicate key `alert`"),
        (RULE_FILE.replace("absent(up)", "count(ALERTS)"), 12, 36, "the metric ALERTS"),
        (RULE_FILE.replace("severity", "app.kubernetes.io/name"), 9, None, "needs Prometheus 3"),
        (RULE_FILE + "      - { record: a, expr: a + 1 }\n", 13, 28, "its own result"),
        (RULE_FILE + "      - { record: a, expr: b }\n      - { record: b, expr: a }\n", 13, 28, "its own result"),
        (RULE_FILE + "      - { record: a, expr: up }\n" * 2, 14, 19, "the same labels"),
        (RULE_FILE + "      - { record: a, expr: up }\n      - { record: a, expr: up, labels: { job: web } }\n", 14, 28, "already exists"),
        (RULE_FILE + "      - { record: a, expr: up, for: 1m }\n", 13, None, "has no key for"),
        (RULE_FILE.replace("    rules:", "    interval: 1ms\n    rules:"), 7, 11, "at most 11000 times"),
        (RULE_FILE + "      - { alert: A, expr: up, labels: { a: '" + "{{ $labels }}" * 50 + "' } }\n", 13, 27, "1000 bytes"),
        (RULE_FILE + "      - { alert: A, expr: up, labels: { a: '{{ $value }}', b: " + "x" * 1000 + " } }\n", 13, 27, "1000 bytes"),
    ]
    replies = check_files(program, [text for text, *_ in mistakes])
    assert [
        (words, reply) for (_, line, column, words), reply in zip(mistakes, replies, strict=True)
        if "error" not in reply or words not in reply["error"] or (reply["line"], reply.get("column")) != (line, column)
    ] == []


ANNOTATIONS = [
    "{{ .Labels.instance }} is down: {{ .Value | humanize }}",
    '{{ if gt $value 1.5 }}{{ $labels.job | toUpper }}{{ else if eq .Value 0x1F -}} a {{- else }}b{{ end }}',
    "{{ range $name, $text := $externalLabels }}{{ $name }}={{ $text }}{{ break }}{{ else }}none{{ end }}",
    '{{ with query "up" }}{{ . | first | value | printf "%.0f\\t\\u00e9" }}{{ end }}{{/* A note. */}}',
    '{{ $size := len (printf `%s` $.Labels.job) }}{{ $size = 1_000 }}{{ (args $size nil true).arg0 }} {{ \'x\' }}',
    '{{ define "link" }}{{ graphLink . }}{{ end }}{{ template "link" "up" }}{{ block "b" 1e3 }}x{{ end }}',
]


@pytest.mark.slow
def test_an_annotation_is_valid_exactly_if_promtool_says_so(program, rng, sample):
    words = [
        *"{}$.|-+\"'`(),=:_\\ 18eix\n", "", "", "", "{{", "}}", "{{ end }}", "{{ else }}", "{{ continue }}", " $size", " if ",
        " | ", " := ", "/*", " -}}", " now", '{{ define "link" }}a{{ end }}']
    templates = list(ANNOTATIONS)
    for _ in range(sample(600, 5000)):
        text = rng.choice(ANNOTATIONS)
        start = rng.randrange(len(text))
        templates.append(text[:start] + rng.choice(words) + text[start + rng.choice([0, 0, 1, 3, 8]):])
    texts = [RULE_FILE.replace("Requests fail", json.dumps(template)) for template in templates]
    paths = [program.folder / f"{index}.yml" for index in range(len(texts))]
    for path, text in zip(paths, texts, strict=True):
        path.write_text(text)
    errors = promtool("check", "rules", *paths).stderr
    is_valid = [f"{path}:" not in errors for path in paths]
    assert all(is_valid[:len(ANNOTATIONS)])
    assert len(texts) / 10 < sum(is_valid) < len(texts) * 9 / 10
    replies = zip(templates, check_files(program, texts), is_valid, strict=True)
    assert [(template, reply) for template, reply, valid in replies if ("error" not in reply) != valid] == []


@pytest.mark.slow
def test_a_question_mark_is_valid_outside_of_braces_and_in_quotes(program):
    text = RULE_FILE.replace("Requests fail", "Do requests fail? # Why?").replace("Down", '"Down?"')
    assert check_files(program, [text]) == [["Errors", "Down?"]]


@pytest.mark.slow
def test_classes_and_final_markers_are_valid_where_promtool_says_so(program):
    patterns = [
        r"[[:digit:]\Q.\E]", r"[\]\Qa\E]", r"[]\Qa\E]", r"[^]\Qa\E]", r"[[:digit:]]\Q.\E", r"[\\Q]", "[[:digit:]*+]", "[]*+]",
        "[a]*+"]
    texts = [RULE_FILE.replace('"5.+"', f"`{pattern}`") for pattern in patterns]
    rule = "      - alert: A\n        expr: up\n        annotations:\n          summary: "
    texts += [RULE_FILE + rule + ending for ending in ('"a\n---\n# b"\n', '"a"\n---\n# b"\n')]
    path = program.folder / "rules.yml"
    for text, reply in zip(texts, check_files(program, texts), strict=True):
        path.write_text(text)
        assert ("error" in reply) == (promtool("check", "rules", path).returncode != 0), (text, reply)


@pytest.mark.slow
def test_a_rule_cannot_read_the_future_or_have_over_30_labels(program):
    def with_labels(count):
        return RULE_FILE.replace("severity: page", ", ".join(f"label{number}: x" for number in range(count)))

    future, comment, most, too_many = check_files(program, [
        RULE_FILE.replace("offset 1m", "OFFSET -1m"), RULE_FILE.replace("0.05", "0.05 # offset -5m") + "---\n",
        with_labels(30), with_labels(31)])
    assert "negative offset" in future["error"]
    assert comment == most == ["Errors", "Down"]
    assert "at most 30 labels" in too_many["error"]
    assert too_many["line"] == 9


RECORDING = [
    'wait("52s"); traffic.service("web", { servers: 2, time: "20ms", startup: "5s" })',
    'traffic.balancer("lb", { to: "web" }); traffic.start("users", { to: "lb", rate: 2 })',
    'wait("2m"); traffic.fail("web-1", 0.5); wait("3m"); traffic.kill("web-2", "200s"); wait("5m")']
# The first scrape is at 60 s. promtool's clock starts before it, by a multiple of each interval.
FIRST_EVALUATION = EPOCH + 65
ZERO = FIRST_EVALUATION - 120
END = EPOCH + 606
TEMPLATED_FILE = """\
groups:
  - name: first
    interval: INTERVAL
    rules:
      - alert: Early
        expr: job:up:sum < 2
        for: 1m
        labels:
          LABEL
      - record: job:up:sum
        expr: sum by (job) (up)
      - record: job:errors:ratio
        expr: job:errors:irate / on (job) clamp_min(job:up:sum, 1)
        labels: { unit: "{{ $value }}" }
  - name: second
    interval: INTERVAL
    rules:
      - record: job:errors:irate
        expr: sum by (job) (irate(http_requests_total{code="500"}[1m])) > 0
      - alert: Errors
        expr: job:errors:ratio > 0.1 or changes(job:up:sum[155s]) > 0
        for: 2m
        labels:
          LABEL
        annotations:
          summary: '{{ $labels.job }} fails {{ printf "%.1f" $value | humanize -}} times'
      - alert: Down
        expr: up == 0 or delta(up[1m]) > 0
        for: 30s
        labels:
          LABEL
"""
LABELS = [
    "severity: page", 'value: "{{ $value }}"', 'instance: "{{ $labels.instance }}"', "job: '{{ $labels.none }}'",
    """size: '{{ printf "%.0f of %s" $value $labels.job }}'""", "alertname: '{{ $value }}'",
    'text: "a {{- $value | humanizePercentage }} b"', 'all: "{{ $labels }}"',
    'fields: "{{ .Labels.job }} {{ .Value | humanize }}"']


def alerts_of(program, texts):
    """The recording, and the error or the alerts of each file."""
    lines = [
        f'files.write("r.yml", {json.dumps(text)}); emit(attempt(() => prometheus.testRules("r.yml").alerts.map(a => '
        "[{ ...a.labels, alertname: a.alert }, ...[a.activeAt, a.firingAt, a.endedAt].map(date => date && date / 1000)])))"
        for text in texts]
    up, requests, *replies = play(program, RECORDING + dump(["up", "http_requests_total"], 1) + lines)
    return read_series([up, requests]), replies


def assert_same_alerts(folder, series, text, alerts, seconds):
    """promtool must have the same alerts, with the same labels and states, at each evaluation."""
    groups = yaml.load(text, yaml.BaseLoader)["groups"]
    # In ALERTS, a label that expands to nothing keeps its template.
    written = {rule.get("alert"): rule.get("labels", {}) for group in groups for rule in group["rules"]}
    queries = [
        {"expr": "ALERTS", "eval_time": f"{time - ZERO}s", "exp_samples": [
            {"value": 1, "labels": label_text({
                **written[labels["alertname"]], **labels, "__name__": "ALERTS",
                "alertstate": "firing" if firing and firing <= time else "pending"})}
            for labels, active, firing, ended in alerts if active <= time < (ended or END)]}
        for time in range(FIRST_EVALUATION, END, seconds)]
    result = promtool_test(folder, series, ZERO, END, queries, text, f"{seconds}s", [group["name"] for group in groups])
    assert result.returncode == 0, text + (result.stdout + result.stderr)[:3000]


@pytest.mark.slow
def test_damaged_files_with_templates_have_the_alerts_of_promtool(program, rng, sample):
    words = [*"{}$.|-\"'`%( 1", "", "", "{{", "}}", "$value", " | humanize", "end", "{{ $value }}", "\u00a0"]
    cases = []
    for _ in range(sample(200, 1000)):
        seconds = rng.choice([30, 60, 60, 120])
        text = re.sub("LABEL", lambda _: rng.choice(LABELS), TEMPLATED_FILE).replace("INTERVAL", f"{seconds}s")
        start = rng.randrange(*rng.choice(list(re.finditer(r"\{\{.*\}\}|(?<=expr: ).*|(?<=for: ).*", text))).span())
        cases.append((text[:start] + rng.choice(words) + text[start + rng.choice([0, 0, 1, 3]):], seconds))
    series, replies = alerts_of(program, [text for text, _ in cases])
    accepted = [(case, alerts) for case, alerts in zip(cases, replies, strict=True) if "error" not in alerts]
    assert len(cases) / 10 < len(accepted) < len(cases) * 4 / 5
    for (text, seconds), alerts in accepted:
        # promtool loads the file as `check rules` does.
        assert_same_alerts(program.folder, series, text, alerts, seconds)


@pytest.mark.slow
def test_templates_expand_as_in_promtool(program):
    formats = ["%.2f", "%5.f%%", "%08.3f", "%e", "%g", "%.3g", "%v", "%d", "%.2s"]
    functions = ["humanize", "humanize1024", "humanizeDuration", "humanizePercentage"]
    templates = [
        "{{ $value }}", '{{ $value | printf "%.1f" | humanize }} {{- " \\"" -}} {{ `{{ $value }}` }}',
        '{{ printf "%.2f|%6s|%v" "text" "a" "<b>" }}', *(f"{{{{ {name} $value }}}}" for name in functions),
        *(f'{{{{ printf "{text}" $value }}}}' for text in formats)]
    labels = {f"label{index}": template for index, template in enumerate(templates)}
    numbers = ["0", "0.125", "-2.5", "59.99999", "61", "999.95", "1024", "-90061.5", "1e6", "1767225600.5", "1.5e-5", "NaN", "-Inf"]
    rules = [
        {"alert": f"A{index}", "expr": f"vector({number})", "labels": {**labels, "date": "{{ humanizeTimestamp $value }}"}}
        for index, number in enumerate(numbers)]
    text = json.dumps({"groups": [{"name": "all", "rules": rules}]})
    series, [alerts] = alerts_of(program, [text])
    assert len(alerts) == len(numbers)
    assert_same_alerts(program.folder, series, text, alerts, 60)


@pytest.mark.slow
def test_a_label_that_keeps_changing_stops_at_the_limit(program):
    rule = {"alert": "Clock", "expr": "(up + 1) * time()", "labels": {"now": "{{ $value }}"}}
    text = json.dumps({"groups": [{"name": "fast", "interval": "50ms", "rules": [rule]}]})
    _, [reply] = alerts_of(program, [text])
    assert "limit of 20000 alerts" in reply["error"]
