"""Tests TextClassifier with all-MiniLM-L6-v2 and the packaged encoder module."""

import csv
import os
import pickle
from pathlib import Path

import pytest

import parasift

PROJECT = Path(__file__).parents[2]
JAR = PROJECT / "encoder/target/parasift-encoder.jar"
ENCODER = os.environ.get("PARASIFT_TEST_ENCODER", "")


def read(name: str) -> tuple[list[str], list[str]]:
    with (PROJECT / "docs/examples" / name).open(encoding="utf-8", newline="") as file:
        rows = list(csv.DictReader(file))
    return [row["text"] for row in rows], [row["label"] for row in rows]


def test_a_missing_module_gets_the_installation_step(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.delenv("PARASIFT_ENCODER_JAR", raising=False)
    with pytest.raises(parasift.ProcessError, match="set PARASIFT_ENCODER_JAR"):
        parasift.TextClassifier(encoder=tmp_path).fit(*read("sections.csv"))


@pytest.mark.skipif(not ENCODER or not JAR.is_file(), reason="requires PARASIFT_TEST_ENCODER and the encoder module")
def test_a_model_works_after_it_has_moved_with_its_encoder(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("PARASIFT_ENCODER_JAR", str(JAR))
    old = tmp_path / "old"
    old.mkdir()
    (old / "minilm").symlink_to(Path(ENCODER).absolute())
    trained = parasift.TextClassifier(encoder=old / "minilm", encoder_prefix="news: ").fit(*read("sections.csv"))
    assert "0 texts truncated" in trained.summary_
    trained.save(old / "sections.psm")

    new = old.rename(tmp_path / "new")
    loaded = parasift.TextClassifier.load(new / "sections.psm")
    assert (loaded.encoder, loaded.encoder_prefix) == (str(new / "minilm"), "news: ")
    with pickle.loads(pickle.dumps(loaded)) as copy:
        assert copy.score(*read("sections-test.csv")) == 1
