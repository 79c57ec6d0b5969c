"""Lets an export contain forward derivatives."""

from __future__ import annotations

import contextlib
from collections.abc import Callable
from typing import Any
from unittest import mock


def _tangents_by_gradients() -> contextlib.AbstractContextManager[Any]:
    """A context in which torch.func.jvp takes two gradients, since the exporter cannot follow dual tensors. The first one is linear in its
    seed, so its own gradient for that seed multiplies by the Jacobian. Its values are not needed, and Kelvin does not compute them."""
    import torch
    from torch._functorch import eager_transforms
    from torch.utils import _pytree

    own = eager_transforms._jvp_with_argnums

    def gradients(outputs: list[Any], inputs: list[Any], seeds: list[Any]) -> list[Any]:
        used = [i for i, y in enumerate(outputs) if y.requires_grad]
        found: Any = [None] * len(inputs)
        if used:
            found = torch.autograd.grad([outputs[i] for i in used], inputs, [seeds[i] for i in used], create_graph=True, allow_unused=True)
        return [torch.zeros_like(x) if slope is None else slope for x, slope in zip(inputs, found)]

    def jvp(func: Callable[..., Any], primals: Any, tangents: Any, argnums: Any, *, strict: bool = False, has_aux: bool = False) -> Any:
        if argnums is not None:  # jacfwd, within vmap
            return own(func, primals, tangents, argnums, strict=strict, has_aux=has_aux)
        leaves, structure = _pytree.tree_flatten(primals)
        with torch.enable_grad():
            leaves = [x.clone() if x.requires_grad else x.clone().requires_grad_() for x in leaves]
            result = func(*_pytree.tree_unflatten(leaves, structure))
            out, *aux = result if has_aux else (result,)
            outputs, structure = _pytree.tree_flatten(out)
            seeds = [torch.zeros_like(y).requires_grad_() for y in outputs]
            slopes = gradients(gradients(outputs, leaves, seeds), seeds, _pytree.tree_leaves(tangents))
        results = (out, _pytree.tree_unflatten(slopes, structure), *aux)
        return results if torch.is_grad_enabled() else _pytree.tree_map_only(torch.Tensor, lambda y: y.detach(), results)

    return mock.patch.object(eager_transforms, "_jvp_with_argnums", jvp)
