"""The HPA of mongodb/auto-scaling matches Kubernetes' schema, and Prometheus runs its rule for pending pods."""

import subprocess

import pytest
import yaml

from support.paths import ROOT
from support.tools import require
from support.waiting import TIMEOUT

from .downloads import every_try, files_after, solved_file

pytestmark = pytest.mark.slow

LAB = "mongodb/auto-scaling"


def validate(manifests):
    """The tool only warns of a kind that it does not know, so this counts the manifests that it passes."""
    result = subprocess.run(
        [require("kubernetes-validate"), "--strict", "-"], input="\n---\n".join(manifests), capture_output=True,
        text=True, check=False, timeout=TIMEOUT)
    assert result.stdout.count(" passed for resource ") == len(manifests), result.stdout + result.stderr
    return [yaml.safe_load(manifest) for manifest in manifests]


def test_the_solved_step_leaves_its_hpa(program):
    [hpa] = validate([solved_file(program, LAB, 2, "hpa.yaml")])
    assert hpa["spec"]["scaleTargetRef"] == {"apiVersion": "apps/v1", "kind": "Deployment", "name": "api"}
    assert (hpa["spec"]["minReplicas"], hpa["spec"]["maxReplicas"]) == (3, 10)
    assert [metric["resource"] for metric in hpa["spec"]["metrics"]] == [
        {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 30}}]


def test_the_hpa_follows_the_target_and_the_window(program):
    hpas = validate(files_after(program, LAB, 2, "hpa.yaml", every_try(LAB, 2)))
    assert [hpa["spec"]["metrics"][0]["resource"]["target"]["averageUtilization"] for hpa in hpas] == [20, 95]
    hpas = validate(files_after(program, LAB, 3, "hpa.yaml", every_try(LAB, 3)))
    assert [hpa["spec"]["behavior"]["scaleDown"]["stabilizationWindowSeconds"] for hpa in hpas] == [0, 1200]
    assert {(hpa["spec"]["minReplicas"], hpa["spec"]["maxReplicas"]) for hpa in hpas} == {(3, 6)}


def test_a_typed_hpa_keeps_what_kubernetes_can_express(program):
    typed = (
        'scaler.configure("hpa", { tolerance: 0, behavior: { scaleUp: { policies: [{ type: "Pods", value: 1 }] } }, '
        'metrics: [{ name: "memory", averageUtilization: 79.5 }, { name: "queryRate", averageValue: 10 }] })')
    [manifest] = files_after(program, LAB, 3, "hpa.yaml", [typed])
    [hpa] = validate([manifest])
    assert [metric["resource"]["name"] for metric in hpa["spec"]["metrics"]] == ["memory"]
    assert hpa["spec"]["behavior"]["scaleUp"]["policies"] == [{"type": "Pods", "value": 1, "periodSeconds": 15}]
    assert manifest.count("is left out") == 2


def test_the_rule_fires_only_for_a_pod_that_stays_pending(tmp_path):
    """kube-state-metrics has a series for each pod and phase, which is 1 for the pod's current phase."""
    front_matter = yaml.safe_load((ROOT / f"labs/{LAB}.md").read_text().split("---\n")[1])
    [rule] = [yaml.safe_load(line["command"]) for line in front_matter["commands"] if "alert:" in line["command"]]
    (tmp_path / "rules.yml").write_text(yaml.dump({"groups": [{"name": "lab", "rules": [rule]}]}))
    pending = {"running": "0x60", "brief": "1x5 0x54", "stuck": "1x30 0x29"}
    series = [
        {"series": f'kube_pod_status_phase{{pod="{pod}", phase="Pending"}}', "values": values}
        for pod, values in pending.items()]
    query = {
        "expr": 'max by (pod) (max_over_time(ALERTS{alertstate="firing"}[10m]))', "eval_time": "10m",
        "exp_samples": [{"labels": '{pod="stuck"}', "value": 1}]}
    (tmp_path / "test.yml").write_text(yaml.dump({
        "rule_files": ["rules.yml"], "evaluation_interval": "10s",
        "tests": [{"interval": "10s", "input_series": series, "promql_expr_test": [query]}]}))
    subprocess.run([require("promtool"), "test", "rules", tmp_path / "test.yml"], check=True, timeout=TIMEOUT)
