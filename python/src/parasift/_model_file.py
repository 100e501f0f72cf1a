"""Reads the labels of a valid .psm file and edits its manifest; see docs/reference/model-format.md."""

import functools
import struct

_HEADER_BYTES = 12
_CHECKSUM_BYTES = 4
_U32 = struct.Struct(">I")


def labels(content: bytes) -> list[str]:
    """Returns the names of the labels, in the order of the model's results."""
    if names := _find(content, b"ALIA"):
        return sorted(_texts(content[names], counted=False), key=_java_order)
    return _texts(content[_section(content, b"LABL")])


def manifest(content: bytes) -> dict[str, str]:
    texts = _texts(content[_section(content, b"MANI")])
    return dict(zip(texts[::2], texts[1::2], strict=True))


def with_manifest(content: bytes, entries: dict[str, str]) -> bytes:
    """Returns the file with another manifest."""
    keys = sorted(entries, key=_java_order)
    texts = (_sized(text.encode()) for key in keys for text in (key, entries[key]))
    section = _sized(_U32.pack(len(keys)) + b"".join(texts))
    old = _section(content, b"MANI")
    edited = content[: old.start - _U32.size] + section + content[old.stop : -_CHECKSUM_BYTES]
    return edited + _U32.pack(_crc32c(edited))


def _java_order(text: str) -> bytes:
    return text.encode("utf-16-be")


def _section(content: bytes, tag: bytes) -> slice:
    """Returns the place of the content of a section that every model has."""
    if place := _find(content, tag):
        return place
    raise ValueError(f"the model has no section {tag.decode()}")


def _find(content: bytes, tag: bytes) -> slice | None:
    offset = _HEADER_BYTES
    while offset < len(content) - _CHECKSUM_BYTES:
        place = _sized_at(content, offset + len(tag))
        if content.startswith(tag, offset):
            return place
        offset = place.stop
    return None


def _texts(section: bytes, *, counted: bool = True) -> list[str]:
    """Returns the texts of a section, which may start with their count."""
    texts, offset = [], _U32.size if counted else 0
    while offset < len(section):
        place = _sized_at(section, offset)
        texts.append(section[place].decode())
        offset = place.stop
    return texts


def _sized_at(content: bytes, offset: int) -> slice:
    """Returns the place of the bytes whose length is at the offset."""
    start = offset + _U32.size
    return slice(start, start + _U32.unpack_from(content, offset)[0])


def _sized(content: bytes) -> bytes:
    return _U32.pack(len(content)) + content


def _crc32c(content: bytes) -> int:
    """Computes the Castagnoli checksum, which the standard library lacks."""
    table, crc = _crc32c_table(), 0xFFFFFFFF
    for byte in content:
        crc = table[(crc ^ byte) & 0xFF] ^ (crc >> 8)
    return crc ^ 0xFFFFFFFF


@functools.cache
def _crc32c_table() -> list[int]:
    table = list(range(256))
    for _ in range(8):
        table = [(crc >> 1) ^ (0x82F63B78 if crc & 1 else 0) for crc in table]
    return table
