"""Lists the networks of a sweep: several by their names, and one for each seed."""

from __future__ import annotations

import dataclasses
import inspect
import operator
import re
from collections.abc import Mapping
from typing import Any

_NAME = re.compile(r"[A-Za-z_][A-Za-z0-9_]*")


@dataclasses.dataclass
class Variant:
    """A network with the arguments of `train` that go with it."""

    chosen_by: dict[str, Any]  # the settings of its runs: network, seed, both or none
    name: str  # in comparisons; "" for none
    network: Any  # None for a built-in one
    sections: dict[str, Any]  # which replace those of the sweep


def takes_seed(network: Any) -> bool:
    """Reports whether a network is a function or a class that makes one: its first argument is called seed."""
    is_maker = inspect.isroutine(network) or inspect.isclass(network) or type(network).__name__ == "partial"
    return is_maker and list(inspect.signature(network).parameters)[:1] == ["seed"]


def name_all(networks: Any) -> dict[str, Any]:
    """The networks of a dict or a list by their names."""
    if isinstance(networks, list):
        networks = {f"network_{n}": network for n, network in enumerate(networks, 1)}
    if not isinstance(networks, Mapping) or not networks:
        raise TypeError(f"settings: network: a {type(networks).__name__}, want a dict of networks by their names, or a list")
    for name in networks:
        if not isinstance(name, str) or not _NAME.fullmatch(name):
            raise ValueError(f"settings: network: the name {name!r}, want letters, digits and _, with no digit first")
    return dict(networks)


def list_variants(network: Any, named: Mapping[str, Any], seeds: list[Any] | str | None) -> list[Variant]:
    """What a sweep exports: its network or the named ones, each once, or once for each seed if it is a function of that."""
    variants = []
    for name, given in named.items() or [("", network)]:
        sections = dict(given) if name and isinstance(given, Mapping) else {"network": given}
        made, chosen_by = sections.pop("network", None), {"network": name} if name else {}
        if not takes_seed(made) or seeds is None:
            variants.append(Variant(chosen_by, name, made, sections))
            continue
        if isinstance(seeds, str):
            raise ValueError(f"settings: seed: {seeds!r}, want a list, since the network is a function of the seed")
        for seed in map(operator.index, seeds):
            variants.append(Variant({**chosen_by, "seed": seed}, name or "network", made(seed), sections))
    return variants
