"""Configurations (§6): who the members of a cluster are, and which of them can decide."""
from __future__ import annotations

import json
from typing import AbstractSet, Dict, Iterable, Set, Tuple

# The sets of node ids that must each agree, sorted: one set, or the old and the new one.
Configuration = Tuple[Tuple[int, ...], ...]


def configuration_of(*sets: Iterable[int]) -> Configuration:
    return tuple(tuple(sorted(nodes)) for nodes in sets)


def is_joint(configuration: Configuration) -> bool:
    """Returns whether this is a C_old,new."""
    return len(configuration) > 1


def members_of(configuration: Configuration) -> Set[int]:
    return {node for nodes in configuration for node in nodes}


def is_quorum(configuration: Configuration, voters: AbstractSet[int]) -> bool:
    """Returns whether `voters` include a majority of each set."""
    return all(2 * len(voters & {*nodes}) > len(nodes) for nodes in configuration)


def reached_by_quorum(configuration: Configuration, indexes: Dict[int, int]) -> int:
    """Returns the highest index that a majority of each set has. `indexes` is by node id."""
    return min(sorted(indexes[node] for node in nodes)[(len(nodes) - 1) // 2]
               for nodes in configuration)


def as_json(configuration: Configuration) -> str:
    return json.dumps(configuration)
