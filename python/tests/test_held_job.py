"""Waiting for a job that the coordinators hold."""

import json

import kelvin
import pytest


class HeldConnection:
    """Answers as a cluster does for a held job."""

    def run(self, *arguments):
        assert arguments[:2] == ("get", "experiment"), "a held job is not waited for"
        state = {"uid": "ab", "phase": "paused", "step": 0, "steps": 9, "live_replicas": 0}
        return json.dumps({**state, "held": True, "message": "held: it has lost 5 replicas"})


def test_waiting_for_a_held_job_ends_with_the_reason():
    with pytest.raises(kelvin.KelvinError, match="job deadly is held: it has lost 5 replicas") as caught:
        kelvin.Job("deadly", HeldConnection(), progress=False).wait()
    assert caught.value.code == "held"
