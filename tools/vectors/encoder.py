"""Runs a BERT sentence encoder with NumPy, so that building the table needs no deep learning framework."""

from collections import defaultdict
from collections.abc import Sequence
from pathlib import Path

import numpy as np
from numpy.typing import NDArray
from safetensors.numpy import load_file

Floats = NDArray[np.float32]

LAYERS = 12
HEADS = 12
BATCH_TOKENS = 768


class Encoder:
    """Maps token ids to the mean of the last layer's outputs, as sentence-transformers does."""

    def __init__(self, weights: Path) -> None:
        self.weights: dict[str, Floats] = load_file(weights)
        self.dimensions: int = self.weights["embeddings.LayerNorm.bias"].size

    def encode(self, texts: Sequence[Sequence[int]]) -> Floats:
        """Returns one vector per text. Texts of equal length are batched, which avoids padding."""
        by_length: dict[int, list[int]] = defaultdict(list)
        for row, ids in enumerate(texts):
            by_length[len(ids)].append(row)
        vectors = np.zeros((len(texts), self.dimensions), np.float32)
        for length, rows in by_length.items():
            step = max(1, BATCH_TOKENS // length)
            for start in range(0, len(rows), step):
                batch = rows[start : start + step]
                vectors[batch] = self._forward(np.array([texts[row] for row in batch]))
        return vectors

    def _forward(self, ids: NDArray[np.int64]) -> Floats:
        texts, length = ids.shape
        x = (
            self.weights["embeddings.word_embeddings.weight"][ids]
            + self.weights["embeddings.position_embeddings.weight"][:length]
            + self.weights["embeddings.token_type_embeddings.weight"][0]
        )
        x = self._normalize(x.reshape(texts * length, -1), "embeddings")
        for number in range(LAYERS):
            layer = f"encoder.layer.{number}"
            attended = self._dense(self._attend(x, texts, layer), f"{layer}.attention.output.dense")
            x = self._normalize(x + attended, f"{layer}.attention.output")
            hidden = gelu(self._dense(x, f"{layer}.intermediate.dense"))
            x = self._normalize(x + self._dense(hidden, f"{layer}.output.dense"), f"{layer}.output")
        pooled: Floats = x.reshape(texts, length, -1).mean(axis=1)
        return pooled

    def _attend(self, x: Floats, texts: int, layer: str) -> Floats:
        size = self.dimensions // HEADS
        query, key, value = (
            self._dense(x, f"{layer}.attention.self.{name}").reshape(texts, -1, HEADS, size).transpose(0, 2, 1, 3)
            for name in ("query", "key", "value")
        )
        scores = query @ key.transpose(0, 1, 3, 2) * np.float32(size**-0.5)
        scores = np.exp(scores - scores.max(axis=-1, keepdims=True))
        scores /= scores.sum(axis=-1, keepdims=True)
        attended: Floats = (scores @ value).transpose(0, 2, 1, 3).reshape(x.shape)
        return attended

    def _dense(self, x: Floats, name: str) -> Floats:
        y = x @ self.weights[f"{name}.weight"].T
        y += self.weights[f"{name}.bias"]
        return y

    def _normalize(self, x: Floats, name: str) -> Floats:
        x -= x.mean(axis=1, keepdims=True)
        x /= np.sqrt(np.einsum("ij,ij->i", x, x) / x.shape[1] + np.float32(1e-12))[:, None]
        x *= self.weights[f"{name}.LayerNorm.weight"]
        x += self.weights[f"{name}.LayerNorm.bias"]
        return x


def gelu(x: Floats) -> Floats:
    """Computes the tanh approximation of GELU, in place where possible."""
    y = x * x
    y *= np.float32(0.0356774081)
    y += np.float32(0.7978845608)
    y *= x
    np.tanh(y, out=y)
    y += 1
    y *= x
    y *= np.float32(0.5)
    return y
