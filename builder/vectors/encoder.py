"""Runs a BERT sentence encoder with ONNX Runtime, so that building the tables needs no deep learning framework."""

from collections import defaultdict
from collections.abc import Sequence
from pathlib import Path

import no_telemetry  # noqa: F401 (sets variables that the libraries below read)

# isort: split
import numpy as np
import onnxruntime
from numpy.typing import NDArray
from onnx import NodeProto, TensorProto, helper, numpy_helper
from safetensors.numpy import load_file

type Floats = NDArray[np.float32]

LAYERS = 12
HEADS = 12
BATCH_TOKENS = 384

CONTRIB = "com.microsoft"
"""The domain of ONNX Runtime's fused operators."""


class Encoder:
    """Maps token ids to the mean of the last layer's outputs, as sentence-transformers does. Uses one thread."""

    def __init__(self, weights: Path, *, quantized: bool) -> None:
        """Loads a safetensors file. If quantized, matrices are multiplied in 8 bits, which is several times faster."""
        self.weights: dict[str, Floats] = load_file(weights)
        self.dimensions: int = self.weights["embeddings.LayerNorm.bias"].size
        options = onnxruntime.SessionOptions()
        options.intra_op_num_threads = 1
        self.session = onnxruntime.InferenceSession(Graph(self.weights, quantized=quantized).build(), options)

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
        embedded = (
            self.weights["embeddings.word_embeddings.weight"][ids]
            + self.weights["embeddings.position_embeddings.weight"][: ids.shape[1]]
            + self.weights["embeddings.token_type_embeddings.weight"][0]
        )
        pooled: Floats = self.session.run(None, {"embedded": embedded})[0].mean(axis=1)
        return pooled


class Graph:
    """Describes the encoder's layers as an ONNX graph. Its methods take and return the names of tensors."""

    def __init__(self, weights: dict[str, Floats], *, quantized: bool) -> None:
        self.weights = weights
        self.quantized = quantized
        self.nodes: list[NodeProto] = []
        self.constants: list[TensorProto] = []

    def build(self) -> bytes:
        """Returns the serialized model, which maps the embedded tokens to the last layer's outputs."""
        x = self._normalize("embedded", "embeddings")
        for number in range(LAYERS):
            x = self._layer(x, f"encoder.layer.{number}")
        source, result = (helper.make_tensor_value_info(name, TensorProto.FLOAT, None) for name in ("embedded", x))
        graph = helper.make_graph(self.nodes, "encoder", [source], [result], self.constants)
        operators = [helper.make_opsetid("", 17), helper.make_opsetid(CONTRIB, 1)]
        return bytes(helper.make_model(graph, opset_imports=operators, ir_version=8).SerializeToString())

    def _layer(self, x: str, layer: str) -> str:
        projections = [self._dense(x, f"{layer}.attention.self.{name}") for name in ("query", "key", "value")]
        attended = self._node("MultiHeadAttention", projections, CONTRIB, num_heads=HEADS)
        attended = self._dense(attended, f"{layer}.attention.output.dense")
        x = self._normalize(self._node("Add", [x, attended]), f"{layer}.attention.output")
        hidden = self._node("FastGelu", [self._dense(x, f"{layer}.intermediate.dense")], CONTRIB)
        return self._normalize(self._node("Add", [x, self._dense(hidden, f"{layer}.output.dense")]), f"{layer}.output")

    def _dense(self, x: str, name: str) -> str:
        matrix = self.weights[f"{name}.weight"].T
        bias = self._constant(self.weights[f"{name}.bias"])
        if not self.quantized:
            return self._node("Add", [self._node("MatMul", [x, self._constant(matrix)]), bias])
        scales = np.abs(matrix).max(axis=0) / 127
        levels = self._constant(np.rint(matrix / scales).astype(np.int8))
        return self._node("DynamicQuantizeMatMul", [x, levels, self._constant(scales), "", bias], CONTRIB)

    def _normalize(self, x: str, name: str) -> str:
        parameters = [self._constant(self.weights[f"{name}.LayerNorm.{part}"]) for part in ("weight", "bias")]
        return self._node("LayerNormalization", [x, *parameters], epsilon=1e-12)

    def _node(self, operator: str, inputs: list[str], domain: str = "", **attributes: float) -> str:
        output = f"tensor{len(self.nodes)}"
        self.nodes.append(helper.make_node(operator, inputs, [output], None, None, domain, None, **attributes))
        return output

    def _constant(self, values: NDArray[np.float32] | NDArray[np.int8]) -> str:
        name = f"constant{len(self.constants)}"
        self.constants.append(numpy_helper.from_array(values, name))
        return name
