"""Cleans a JSON Lines file as a user's script would, and prints one JSON line per record.

`parasift bench release` times this whole process, so each mode imports only its own library.
Usage: python bench/cold_start.py articles|pages|trafilatura FILE.jsonl
"""

import itertools
import json
import os
import sys
from collections.abc import Iterable, Iterator
from typing import Any

type Records = Iterable[dict[str, Any]]

# A script reads a smaller file into a list, and streams a larger one.
LARGEST_LIST = 100_000_000


def column(records: Records, name: str) -> Iterable[Any]:
    values = (record.get(name) for record in records)
    return list(values) if isinstance(records, list) else values


def articles(records: Records) -> Iterator[str]:
    import parasift

    for_texts, for_titles = (records, records) if isinstance(records, list) else itertools.tee(records)
    results = parasift.clean_many(column(for_texts, "text"), titles=column(for_titles, "title"))
    return (result.text for result in results)


def pages(records: Records) -> Iterator[str]:
    import parasift

    # trafilatura has no topic filter either.
    return (result.text for result in parasift.clean_many(column(records, "html"), html=True, any_topic=True))


def pages_with_trafilatura(records: Records) -> Iterator[str]:
    import trafilatura

    return (trafilatura.extract(record["html"], include_comments=False) or "" for record in records)


if __name__ == "__main__":
    clean = {"articles": articles, "pages": pages, "trafilatura": pages_with_trafilatura}[sys.argv[1]]
    with open(sys.argv[2], "rb") as file:
        stream = map(json.loads, file)
        for text in clean(list(stream) if os.path.getsize(sys.argv[2]) <= LARGEST_LIST else stream):
            print(json.dumps({"text": text}))
