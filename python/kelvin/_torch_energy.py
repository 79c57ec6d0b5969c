"""The modules of `Run.whole_energy` and `Run.whole_field` for PyTorch. They have their own file, since importing it takes seconds."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import numpy as np
import torch

from . import _field_recipe, _inputs
from ._energy_recipe import Recipe


class _WholeModel(torch.nn.Module):
    """`network` is the trained module; the base and the scaling are buffers of float64."""

    def __init__(self, network: Any, constants: dict[str, np.ndarray]):
        super().__init__()
        self.network = network
        for name, values in constants.items():
            self.register_buffer(name, torch.tensor(values, device=next(network.parameters()).device))
        self.eval()

    def train(self, mode: bool = True) -> _WholeModel:
        """The network stays in eval mode, in which it was trained."""
        super().train(mode)
        self.network.eval()
        return self

    def _evaluate(self, energy: Callable[..., Any], x: Any) -> Any:
        """energy(constants, network, x) in the type of the constants, with the result in that of x."""
        constants = dict(self.named_buffers(recurse=False))
        wide, own = constants["scale"].dtype, next(self.network.parameters()).dtype

        def network(*inputs: Any) -> Any:
            return self.network(*(a.to(own) if a.is_floating_point() else a for a in inputs)).to(wide)

        x = x if isinstance(x, torch.Tensor) else torch.tensor(x, device=constants["scale"].device)
        return energy(constants, network, x.to(wide)).to(x.dtype if x.is_floating_point() else own)


class WholeEnergy(_WholeModel):
    """E(x) [n] of states x [n, ...] in the units of the data. On the path noise, sigma is a noise level or one for each state, by default
    that of the target rung."""

    prediction_type = "energy"  # The samplers of TorchEBM 0.9 take a module without it for a velocity.

    def __init__(self, network: Any, constants: dict[str, np.ndarray], recipe: Recipe):
        super().__init__(network, constants)
        self._recipe = recipe
        self._encodings: dict[tuple[int, ...], _inputs.Encoding] = {}

    def forward(self, x: Any, sigma: Any = None) -> Any:
        return self._evaluate(lambda constants, network, x: self._recipe.energy(torch, constants, network, x, sigma, self._encoding), x)

    def gradient(self, x: Any, model_kwargs: dict[str, Any] | None = None) -> Any:
        """∇E(x), like x, for the samplers of TorchEBM that hold a model. model_kwargs are the further arguments of forward."""
        with torch.enable_grad():
            x = x.detach().requires_grad_()
            return torch.autograd.grad(self(x, **(model_kwargs or {})).sum(), x)[0]

    def _encoding(self, sites: tuple[int, ...], values: int) -> _inputs.Encoding:
        if sites not in self._encodings:
            self._encodings[sites] = _inputs.encoding_of(self.network, sites, values)
        return self._encodings[sites]


class ConditionalEnergy(WholeEnergy):
    """E(y | x) [n] of states y [n, ...] and their contexts, or one for all, in the units of the data."""

    def forward(self, y: Any, context: Any = None) -> Any:
        if context is not None:
            like = self.get_buffer("scale")
            context = context.to(like.dtype) if isinstance(context, torch.Tensor) else like.new_tensor(context)
        return self._evaluate(lambda constants, network, y: self._recipe.conditional_energy(torch, constants, network, y, context), y)


class WholeField(_WholeModel):
    """The field at states x [n, ...] in the units of the data, at a time t or one for each, with labels or contexts y."""

    def __init__(self, network: Any, constants: dict[str, np.ndarray], recipe: _field_recipe.Recipe):
        super().__init__(network, constants)
        self._recipe = recipe

    def forward(self, x: Any, t: Any = 0.0, y: Any = None) -> Any:
        like = self.get_buffer("scale")
        t, y = (None if a is None else torch.as_tensor(a, dtype=like.dtype, device=like.device) for a in (t, y))
        return self._evaluate(lambda constants, network, x: self._recipe.field(torch, constants, network, x, t, y), x)
