"""A run continues only what it began, warm starts and questions match columns by name, and test rows are not training rows."""

import concurrent.futures
import contextlib
import copy
import pickle
import random
import warnings

import kelvin
import numpy as np
import pytest
from kelvin._exporter import loading

pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")]

X = np.random.default_rng(0).normal(size=(200, 3)).astype("float32")
LABELS = (X[:, 0] > 0).astype(int)
SMALL = {"hidden": [8], "base": "gaussian"}
FLOW = {"kind": "flow_matching"}


def train(data, *network, steps=2, **keys):
    brief = {"samples": 8, "figures": False}
    if keys.get("loss") != FLOW:
        brief |= {"scans": 1, "measure": 0}
        keys.setdefault("tempering", {"rungs": 2, "chains": 8})
    settings = {"progress": False, "backend": {"kind": "go", "threads": 1}, "train": {"batch": 32, "log_every": 2, "frames": 0}}
    return kelvin.train(data, *network, steps=steps, evaluate=brief, **settings, **keys)


@contextlib.contextmanager
def without_warnings(*parts):
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        yield
    assert not [str(w.message) for w in caught if any(part in str(w.message) for part in parts)]


def mlp(seed, activation="SiLU", width=8):
    torch = pytest.importorskip("torch")
    torch.manual_seed(seed)
    return torch.nn.Sequential(torch.nn.Linear(3, width), getattr(torch.nn, activation)(), torch.nn.Linear(width, 1))


def test_threads_share_a_run():
    run = train(X, SMALL)
    want = [run.energy(row[None]) for row in X[:40]]
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        for shared in (run, copy.copy(run), pickle.loads(pickle.dumps(run))):
            np.testing.assert_array_equal(list(pool.map(shared.energy, X[:40, None])), want)


def test_resuming_with_other_rows_labels_or_contexts_is_refused():
    keys = {"out": "rows", "resume": True, "model": SMALL}
    train(X, labels=LABELS, **keys)
    with without_warnings("resume:"):
        train(X[::-1].astype("float64"), labels=LABELS[::-1], steps=3, **keys)
    with pytest.raises(kelvin.KelvinError, match="200 of 200 rows are new.* another out"):
        train(X + 50, labels=LABELS, steps=4, **keys)
    assert kelvin.open("rows").metrics["step"][-1] == 3
    with pytest.raises(kelvin.KelvinError, match="200 of 200 rows have another label"):
        train(X, labels=1 - LABELS, steps=4, **keys)
    keys = {"out": "contexts", "resume": True, "model": SMALL, "tempering": {"rungs": 2}}
    train(X[:, :1], context=X[:, 1:], **keys)
    with pytest.raises(kelvin.KelvinError, match="200 of 200 rows have another context"):
        train(X[:, :1], context=X[:, :0:-1], **keys)


def test_a_new_module_of_the_same_architecture_resumes():
    alone = {"optimizer": {"lr": 1e-3}, "model": {"blend": False}}  # The blend of an untrained network would be its mixture.
    keys = {"out": "module", "resume": True, **alone}
    train(X, mlp(0), **keys)
    with without_warnings("resume:", "your function"):
        run = train(X, mlp(1), steps=4, **keys)
    np.testing.assert_equal(run.weights, train(X, mlp(0), steps=4, **alone).weights)
    with pytest.raises(kelvin.KelvinError, match=r"parameter 0.weight has the shape \[4 3\] instead of \[8 3\]"):
        train(X, mlp(0, width=4), steps=5, **keys)
    run.whole_energy(mlp(2))
    with pytest.raises(ValueError, match="does not compute the network"):
        run.whole_energy(mlp(2, "Sigmoid"))


def test_a_field_with_labels_resumes_with_new_weights_and_not_with_new_code():
    jnp = pytest.importorskip("jax.numpy")

    def field(seed, scale=1.0):
        def f(params, x, t, y):
            return jnp.tanh(scale * x + t[:, None] + (y[:, None] == jnp.arange(3)) @ params["classes"]) @ params["last"]

        return f, {"classes": np.random.default_rng(seed).normal(size=(3, 3)).astype("float32"), "last": np.zeros((3, 3), "float32")}

    keys = {"out": "field", "resume": True, "labels": LABELS, "loss": FLOW}
    run = train(X, field(0), **keys)
    with without_warnings("resume:"):
        train(X, field(1), steps=3, **keys)
    with pytest.raises(kelvin.KelvinError, match="another form: the results differ"):  # although both begin at 0
        train(X, field(0, scale=2.0), steps=4, **keys)
    with pytest.raises(ValueError, match=r"it lacks \['last'\]"):
        run.load_into({"classes": np.zeros((3, 3), "float32")}, network_alone=True)


def test_weights_are_those_of_the_checkpoint_after_an_interrupted_continuation():
    torch, net = pytest.importorskip("torch"), mlp(0)
    keys = {"out": "interrupted", "optimizer": {"lr": 0.05, "ema": 0}}
    earlier = train(X, net, **keys).weights
    with pytest.raises(ZeroDivisionError):
        train(X, net, steps=100, resume=True, callback=lambda metrics: 1 / (20 - metrics["step"]) and None, **keys)
    run = kelvin.open("interrupted")
    assert np.abs(run.weights["0.weight"] - earlier["0.weight"]).max() > 0.1
    np.testing.assert_allclose(run.whole_energy(net)(torch.tensor(X)).detach(), run.energy(X), atol=1e-4)
    np.testing.assert_array_equal(run.load_into(mlp(1), network_alone=True)[0].weight.detach(), run.weights["0.weight"])
    np.testing.assert_allclose(train(X, net, warm_start=run, optimizer={"lr": 1e-12}).energy(X), run.energy(X), atol=1e-4)
    with pytest.raises(ValueError, match="may have earlier weights"):
        loading.load(mlp(1), run.folder, network_alone=True)


def customers(prices, n=300):
    pandas, generator = pytest.importorskip("pandas"), np.random.default_rng(0)
    plan = pandas.Series(generator.choice(list(prices), n))
    return pandas.DataFrame({"plan": plan, "price": plan.map(prices) + generator.normal(size=n), "age": generator.normal(40, 3, n)})


def test_a_warm_start_of_a_table_goes_by_names():
    keys = {"read": {"categories": ["*"]}, "optimizer": {"lr": 1e-12}, "model": {"hidden": [8], "components": 4, "trees": 0}}
    frame = customers({"basic": 10, "plus": 30, "pro": 60})
    first = train(frame, **keys)
    for steps in (2, 4):
        with pytest.warns(kelvin.KelvinWarning, match="columns.* are in another order"):
            moved = train(frame[:200][["age", "price", "plan"]], warm_start=first, steps=steps, out="moved", resume=True, **keys)
        np.testing.assert_allclose(moved.energy(frame), first.energy(frame), atol=1e-4)
    prices = {"basic": 10, "gold": 90, "plus": 30}
    with pytest.warns(kelvin.KelvinWarning, match=r"column plan has other values \(new: gold; missing: pro\)"):
        run = train(customers(prices), warm_start=first, **keys)
    assert run.sample(200, seed=1, scans=1).to_frame().groupby("plan", observed=True).price.median().to_dict() == pytest.approx(
        prices, abs=2
    )


def test_the_columns_of_a_context_go_by_names():
    model = {**SMALL, "normalise": False}  # each run would fit log Z(x) to its own rows
    frame, keys = customers({"basic": 10, "plus": 30}), {"model": model, "tempering": {"rungs": 2}, "optimizer": {"lr": 1e-12}}
    first = train(frame, context=["plan", "age"], out="given", **keys)
    with pytest.warns(kelvin.KelvinWarning, match="price given plan, age"):
        warm = train(frame[:200], context=["age", "plan"], warm_start=first, **keys)
    np.testing.assert_allclose(warm.energy(frame), first.energy(frame), atol=1e-4)
    np.testing.assert_allclose(
        warm.energy(frame.price[:5].to_numpy(), context=frame[["age", "plan"]][:5]), first.energy(frame[:5]), atol=1e-4
    )
    with pytest.warns(kelvin.KelvinWarning, match="in another order than in the run"):
        train(frame, context=["age", "plan"], out="given", resume=True, steps=4, **keys)


@pytest.mark.parametrize("source", ["file", "frame with labels"])
def test_a_frame_is_scored_by_the_names_of_its_columns(source):
    frame = pytest.importorskip("pandas").DataFrame(X * [1, 2, 3], columns=["a", "b", "c"])
    frame.to_csv("abc.csv", index=False)
    run = train("abc.csv", SMALL) if source == "file" else train(frame, SMALL, labels=LABELS)
    want = run.energy(frame.to_numpy())
    np.testing.assert_allclose(run.energy(frame[["c", "a", "b"]]), want, atol=1e-5)
    with pytest.raises(ValueError, match=r"no column b, want a, b, c: .*x.to_numpy\(\)"):
        run.energy(frame.rename(columns={"b": "d"}))


def test_a_weighted_loader_is_split_before_it_draws():
    torch = pytest.importorskip("torch")
    x = np.random.default_rng(0).normal(size=(300, 8)).astype("float32")
    x[:30, 0] += 10  # a tenth of the rows, which the sampler makes a half
    weights = np.where(np.arange(300) < 30, 9.0, 1.0)

    def loader():
        return torch.utils.data.DataLoader(x, batch_size=32, sampler=torch.utils.data.WeightedRandomSampler(weights, 3000))

    with without_warnings("training rows too", "resume:"):
        train(loader(), out="weighted")
        run = train(loader(), out="weighted", resume=True, steps=4)
    assert run.evaluation["test_rows"] == 60
    # With copies among the held-out rows, the mixture would have a narrow component at each row, and new rows an energy of some tens.
    fresh = np.random.default_rng(1).normal(size=(500, 8))
    assert run.energy(fresh).mean() - run.energy(x[30:]).mean() < 2
    assert (run.sample(400, seed=1, scans=1)[:, 0] > 5).mean() == pytest.approx(0.5, abs=0.15)
    with without_warnings("training rows too"):
        copied = train(kelvin._loaders.read(loader())[0], SMALL)
    assert kelvin._exporter.run_files.setting(copied.folder, "data", "copies") == "together"


def test_a_warm_start_of_a_module_knows_the_earlier_rows():
    first = train(X, mlp(0), read={"test_fraction": 0})
    with pytest.warns(kelvin.KelvinWarning, match="withheld, since the earlier model .* nearly all of these rows"):
        assert train(X, mlp(0), warm_start=first).evaluation["nll"] is None
    with without_warnings("withheld"):
        assert train(np.r_[X + 0.1, X], mlp(0), warm_start=first).evaluation["test_rows"] == 40


def test_the_weights_of_a_loader_are_not_lost_beside_a_frame():
    torch, pandas = pytest.importorskip("torch"), pytest.importorskip("pandas")
    sampler = torch.utils.data.WeightedRandomSampler(1 + np.arange(len(X)) % 3, len(X))
    with pytest.raises(TypeError, match="context: a data frame, .* give it as an array"):
        train(torch.utils.data.DataLoader(X, batch_size=32, sampler=sampler), context=pandas.DataFrame({"a": X[:, 0]}))


def test_every_sampler_gives_each_item_once():
    torch = pytest.importorskip("torch")
    data = torch.utils.data
    items = data.TensorDataset(torch.arange(6.0)[:, None])

    class Random:
        def __iter__(self):
            return ([random.randrange(6), np.random.randint(6), torch.randint(6, ())] for _ in range(20))

    def without_two(batch):
        return data.default_collate([item for item in batch if item[0] != 2])

    weighted = data.WeightedRandomSampler([3, 1, 1, 0, 1, 1], 6)
    for loader, want in [
        (data.DataLoader(items, sampler=[5, 1, 1, 0]), {0: 1, 1: 2, 5: 1}),
        (data.DataLoader(items, batch_sampler=[[3, 3], [3, 2]]), {2: 1, 3: 3}),
        (data.DataLoader(items, batch_sampler=data.BatchSampler(weighted, 4, True)), {0: 3, 1: 1, 2: 1, 4: 1, 5: 1}),
        (data.DataLoader(items, batch_size=None, sampler=data.BatchSampler(weighted, 4, False)), {0: 3, 1: 1, 2: 1, 4: 1, 5: 1}),
        (data.DataLoader(items, batch_size=2, sampler=weighted, collate_fn=without_two), {0: 3, 1: 1, 4: 1, 5: 1}),
        (data.DataLoader(torch.arange(4.0).reshape(2, 2, 1), batch_size=None, sampler=[1, 0, 1]), {0: 1, 1: 1, 2: 2, 3: 2}),
    ]:
        rows, _, repeats = kelvin._loaders.read_once(loader)
        assert dict(zip(rows[:, 0], repeats)) == want and len(rows) == len(want)
    before = random.getstate()
    first, again = (kelvin._loaders.read_once(data.DataLoader(items, batch_sampler=Random()))[2] for _ in range(2))
    assert first.sum() == 60 and np.array_equal(first, again) and random.getstate() == before
