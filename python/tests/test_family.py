"""Mutants and contacts of a family in which residues 102 and 109 always change together."""

import numpy as np
import pytest

import kelvin


@pytest.fixture
def family(real_program, tmp_path_factory):
    folder = tmp_path_factory.mktemp("family")
    rows = np.random.default_rng(1).choice(list("ACGU"), (400, 10))
    rows[:, 8] = rows[:, 1]
    rows[0] = "A"
    (folder / "family.fasta").write_text("".join(f">s{i}/101-110\n{''.join(row)}\n" for i, row in enumerate(rows)))
    evaluate = {"samples": 50, "measure": 0, "figures": False}
    return kelvin.train(folder / "family.fasta", evaluate=evaluate, out=folder / "run", progress=False)


def test_a_second_mutation_makes_up_for_the_first(family):
    with pytest.warns(kelvin.KelvinWarning, match="1 of 3 mutants have no score; C102G: wrong wild-type letter"):
        found = family.mutants({"A102G": 0.1, "A102G,A109G": 0.9, "C102G": 0.5})
    assert found.mutant == ["A102G", "A102G,A109G", "C102G"]
    assert found.score[0] + 2 < found.score[1] and np.isnan(found.score[2])
    assert found.spearman["measured"]["model"] == pytest.approx(1)
    assert family.mutants(["A102G,A109G"]).score[0] == found.score[1]
    assert len(family.mutants().score) == 10 * 3


def test_the_pair_is_the_best_contact(family, tmp_path):
    found = family.contacts([[102, 109, 4.0]], figure=tmp_path / "contacts.png")
    assert (found.i[0], found.j[0], found.residue_i[0], found.residue_j[0], found.distance[0]) == (2, 9, "A102", "A109", 4)
    assert found.precision["L/2"] == 1 / 5
    assert (tmp_path / "contacts.png").stat().st_size > 0


def test_chains_start_at_rows_and_residues_are_given(family):
    for starts in ["data", ["ACGUACGUCA"], np.asarray(family.sample(2, seed=1, starts="data"))]:
        drawn = family.sample(20, seed=1, starts=starts)
        assert drawn.shape[0] == 20 and "the chains start at" in drawn.verdict
    assert family.sample(20, seed=1, starts="subfamilies").shape[0] == 20
    sites = np.asarray(family.sample(20, seed=1, given={"A102": "G"})).reshape(20, 10, -1).argmax(2)
    assert len(set(sites[:, 1])) == 1 < len(set(sites[:, 2]))
