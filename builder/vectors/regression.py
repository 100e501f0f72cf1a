"""Ridge regression, for dense and for large sparse systems."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import csr_array, vstack

from encoder import Floats


@dataclass(frozen=True)
class Equations:
    """Requires that the sum of each text's vectors, `counts @ vectors`, is close to its target."""

    counts: csr_array
    targets: Floats

    @staticmethod
    def weighted(counts: csr_array, targets: Floats, weights: Floats) -> Equations:
        """Multiplies the squared error of each text by a weight."""
        factors = np.sqrt(weights).astype(np.float32)[:, None]
        return Equations(counts.multiply(factors).tocsr(), targets * factors)

    @staticmethod
    def joined(parts: Sequence[Equations]) -> Equations:
        """Combines several systems."""
        return Equations(vstack([part.counts for part in parts], "csr"), np.vstack([part.targets for part in parts]))

    def influence(self) -> Floats:
        """Returns how much the squared error grows when a row moves one unit away from its best value."""
        return np.asarray(self.counts.multiply(self.counts).sum(axis=0), np.float32)

    def solve(self, prior: Floats, free: NDArray[np.bool_], penalty: float, steps: int) -> Floats:
        """Changes the free rows by preconditioned conjugate gradients, with a penalty on their squared change."""
        influence = self.influence()
        rows = np.flatnonzero(free & (influence > 0))
        counts = self.counts[:, rows]
        diagonal = (influence[rows] + np.float32(penalty))[:, None]
        residual = counts.T @ (self.targets - self.counts @ prior)
        change = np.zeros_like(residual)
        direction = residual / diagonal
        size = np.vdot(residual, direction)
        for _ in range(steps):
            product = counts.T @ (counts @ direction) + np.float32(penalty) * direction
            step = size / np.vdot(direction, product)
            change += step * direction
            residual -= step * product
            scaled = residual / diagonal
            previous, size = size, np.vdot(residual, scaled)
            direction = scaled + size / previous * direction
        solved = prior.copy()
        solved[rows] += change
        return solved


def linear_map(sources: Floats, targets: Floats, penalty: float) -> Callable[[Floats], Floats]:
    """Fits an affine map. The penalty is relative to the mean variance of the sources."""
    source_mean, target_mean = sources.mean(axis=0), targets.mean(axis=0)
    centred = (sources - source_mean).astype(np.float64)
    gram = centred.T @ centred
    gram += penalty * np.trace(gram) / len(gram) * np.eye(len(gram))
    matrix = np.linalg.solve(gram, centred.T @ (targets - target_mean)).astype(np.float32)
    return lambda vectors: (vectors - source_mean) @ matrix + target_mean
