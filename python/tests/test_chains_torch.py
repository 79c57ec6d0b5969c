"""What kelvin.Chains follows in a module of PyTorch."""

import io
import os
import warnings

import kelvin
import numpy as np
import pytest

torch = pytest.importorskip("torch")
pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("error::kelvin.KelvinWarning")]

KEYS = {"backend": {"kind": "go", "threads": 1}, "tempering": {"chains": 64, "rungs": 4}, "model": {"base": "none"}}
ROWS = torch.tensor(np.random.default_rng(0).normal(size=(500, 2)), dtype=torch.float32)


class Gaussian(torch.nn.Module):
    """Its mean is the sum of a parameter, a frozen one and the running mean of a batch norm, and sign times 1."""

    def __init__(self):
        super().__init__()
        self.trained, self.frozen = torch.nn.Parameter(torch.zeros(2)), torch.nn.Parameter(torch.zeros(2), requires_grad=False)
        self.norm, self.offset = torch.nn.BatchNorm1d(2, affine=False).eval(), 0.0

    def forward(self, x):
        return 2 * (self.norm(x) - self.trained - self.frozen - self.offset).square().sum(1)


def mean_of(chains):
    return torch.cat([chains.step() for _ in range(80)][40:]).mean().item()


def test_all_that_changes_in_a_module_reaches_the_chains_and_the_run():
    net = Gaussian()
    with kelvin.Chains(net, ROWS, **KEYS) as chains:
        assert list(chains._process.weights) == ["trained"]
        negatives = chains.step()
        assert negatives.shape == (64, 2) and negatives.dtype == torch.float32 and not negatives.requires_grad
        chains.energy(ROWS).mean().backward()
        torch.testing.assert_close(net.trained.grad, -4 * ROWS.mean(0), atol=1e-4, rtol=0)

        net.trained.data += 0.5
        assert mean_of(chains) == pytest.approx(0.5, abs=0.1)
        net.frozen.data += 0.5
        net.norm.running_mean += 0.5
        assert mean_of(chains) == pytest.approx(1.5, abs=0.1)

        file = io.BytesIO()
        torch.save(chains.state_dict(), file)
        expected = [chains.step() for _ in range(12)]
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")  # the model does not fit these rows
            run = chains.to_run("run", evaluate={"samples": 64, "scans": 10, "measure": 0, "figures": False}, progress=False)
        np.testing.assert_allclose(run.energy(ROWS[:5]), net(ROWS[:5]).detach(), rtol=1e-4)
        assert list(run.weights) == ["trained"] and run.load_into(Gaussian()).frozen[0] == 0.5
        chains.load_state_dict(torch.load(io.BytesIO(file.getvalue()), weights_only=True))
        assert all(torch.equal(chains.step(), negatives) for negatives in expected)

        net.offset = 1.0
        with pytest.warns(kelvin.KelvinWarning, match="differs from your function"):
            assert chains.diagnose(scans=5)["status"] == "wrong_energy"
        net.trained = torch.nn.Parameter(net.trained.detach() + 1)  # another object, as after load_state_dict(assign=True)
        assert mean_of(chains) == pytest.approx(3.5, abs=0.1)  # with the offset, which a step follows
        net.norm.head = torch.nn.Linear(2, 1)
        with pytest.raises(ValueError, match="norm.head.weight is new"):
            chains.step()
        del net.norm.head
        net.trained = torch.nn.Parameter(torch.zeros(3))
        with pytest.raises(ValueError, match=r"trained has the shape \[3\] instead of \[2\]"):
            chains.step()
    assert os.path.exists(os.path.join(run.folder, "data"))


class Tokens(torch.nn.Module):
    def __init__(self):
        super().__init__()
        self.table = torch.nn.Embedding(3, 1, _weight=-torch.tensor([[0.2], [0.3], [0.5]]).log())

    def forward(self, x):
        return self.table(x).sum((1, 2))


def test_each_rank_has_its_own_chains_of_tokens(monkeypatch, tmp_path):
    rows = torch.tensor(np.random.default_rng(0).integers(3, size=(200, 5)))
    torch.distributed.init_process_group("gloo", init_method=(tmp_path / "group").as_uri(), rank=0, world_size=1)
    try:
        net = torch.nn.parallel.DistributedDataParallel(Tokens())
        with kelvin.Chains(net, rows, **KEYS) as first:
            monkeypatch.setattr(torch.distributed, "get_rank", lambda *_: 1)
            with kelvin.Chains(net, rows, **KEYS) as second:
                monkeypatch.undo()
                negatives = [torch.cat([chains.step() for _ in range(60)][20:]) for chains in (first, second)]
                second.step(starts=rows[:64])
        net(negatives[0]).mean().backward()
    finally:
        torch.distributed.destroy_process_group()
    assert (negatives[0] == negatives[1]).float().mean() == pytest.approx(0.2**2 + 0.3**2 + 0.5**2, abs=0.03)  # as by chance
    np.testing.assert_allclose(net.module.table.weight.grad[:, 0] / 5, [0.2, 0.3, 0.5], atol=0.03)


def test_the_run_of_a_loop_is_compared_with_the_large_mixture(tmp_path):
    safetensors_numpy = pytest.importorskip("safetensors.numpy")
    torch.manual_seed(0)
    rows = torch.distributions.StudentT(3.0).sample((1500, 1)) * torch.randn(1500, 3)
    net = torch.nn.Sequential(torch.nn.Linear(3, 32), torch.nn.SiLU(), torch.nn.Linear(32, 32), torch.nn.SiLU(), torch.nn.Linear(32, 1))
    with warnings.catch_warnings(), kelvin.Chains(net, rows[:1200], base="flat", backend={"kind": "go"}) as chains:
        warnings.simplefilter("ignore")  # the network is not trained
        chains.step()
        run = chains.to_run(tmp_path / "run", test=rows[1200:], evaluate={"figures": False}, progress=False)
    assert run.evaluation["blend"]["mixture_nll"] < run.evaluation["nll"]
    assert "large_mixture" in safetensors_numpy.load_file(max((tmp_path / "run/cuts").glob("*/facts.safetensors")))
