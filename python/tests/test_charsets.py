"""Python decodes the charsets of the module jdk.charsets exactly as a full JDK does."""

import itertools
import random
import subprocess

import pytest

import parasift
from parasift import _charsets, _runtime
from samples import LEGACY_PAGES, PAGE

DECODER = """
import java.util.HexFormat;

class Decode {
    public static void main(String[] arguments) throws Exception {
        var hex = HexFormat.of();
        var out = new StringBuilder();
        for (String line : new String(System.in.readAllBytes()).lines().toList()) {
            String[] fields = line.split(" ");
            out.append(hex.formatHex(new String(hex.parseHex(fields[1]), fields[0]).getBytes("UTF-8"))).append("\\n");
        }
        System.out.print(out);
    }
}
"""
BYTES = [bytes([byte]) for byte in range(256)]
ESCAPES = [b"\x1b(B", b"\x1b(J", b"\x1b(I", b"\x1b$@", b"\x1b$B", b"\x1b$(D", b"\x1b(", b"\x1b", b"\x0e", b"\x0f"]
# The bytes before every pair that is compared. Other charsets have single bytes.
PREFIXES = {
    "Big5-HKSCS": [b""],
    "ISO-2022-JP": [b"", b"\x1b$B"],
    "windows-31j": [b""],
    "x-eucJP-Open": [b"", b"\x8f"],
    "x-windows-949": [b""],
}


def inputs(charset):
    """Yields every sequence, and random mixtures that test the recovery from malformed ones."""
    yield from BYTES
    if charset in PREFIXES:
        yield from map(b"".join, itertools.product(PREFIXES[charset], BYTES, BYTES))
        generator = random.Random(charset)
        pieces = BYTES + (ESCAPES * 8 if "2022" in charset else [])
        yield from (b"".join(generator.choices(pieces, k=generator.randint(1, 30))) for _ in range(5000))


def test_every_decoder_agrees_with_java(tmp_path):
    (tmp_path / "Decode.java").write_text(DECODER)
    cases = [(charset, data) for charset in _charsets._DECODERS for data in inputs(charset)]
    lines = "".join(f"{charset} {data.hex()}\n" for charset, data in cases)
    command = [_runtime.find_java(), tmp_path / "Decode.java"]
    answers = subprocess.run(command, input=lines, capture_output=True, text=True, check=True).stdout.splitlines()
    differences = [
        (charset, data.hex())
        for (charset, data), answer in zip(cases, answers, strict=True)
        if _charsets._DECODERS[charset](data.decode("latin-1")).encode().hex() != answer
    ]
    assert differences[:20] == []


def test_labels_are_those_of_the_jar():
    assert set(_charsets._DECODERS) <= set(_charsets._java_names().values())
    assert _charsets.decode("똠".encode("cp949"), "KS_C_5601-1987") == "똠"
    assert _charsets.decode(b"\xf0", "iso-8859-14") is None


def test_pages_give_the_same_results_without_the_module(monkeypatch):
    pages = [PAGE.encode(), *LEGACY_PAGES.values(), b"<meta charset=iso-8859-14><p>d\xf0r", None] * 30
    with parasift.Cleaner(any_topic=True) as full:
        expected = list(full.clean_many(pages, html=True, errors="keep"))
        paragraphs = full.classify(pages[1], html=True)
    monkeypatch.setenv("PARASIFT_JAVA_OPTS", "--limit-modules java.se,jdk.httpserver,jdk.unsupported")
    with parasift.Cleaner(any_topic=True) as limited:
        assert list(limited.clean_many(pages, html=True, errors="keep")) == expected
        assert limited.clean_html(bytearray(pages[1])) == expected[1]
        assert limited.classify(pages[1], html=True) == paragraphs


def test_the_error_remains_if_python_has_no_decoder(monkeypatch):
    monkeypatch.setenv("PARASIFT_JAVA_OPTS", "--limit-modules java.se,jdk.httpserver,jdk.unsupported")
    monkeypatch.delitem(_charsets._DECODERS, "ISO-2022-JP")
    with parasift.Cleaner() as cleaner, pytest.raises(parasift.RecordError, match=r"module jdk\.charsets"):
        cleaner.clean_html(LEGACY_PAGES["ISO-2022-JP"])
