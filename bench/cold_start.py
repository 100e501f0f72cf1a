"""Cleans a JSON Lines file as a user's script would, and prints one JSON line per record.

`parasift bench release` times this whole process, so each mode imports only its own library.
Usage: python bench/cold_start.py articles|pages|trafilatura FILE.jsonl
"""

import itertools
import json
import sys
from collections.abc import Iterator
from typing import Any

Records = Iterator[dict[str, Any]]


def articles(records: Records) -> Iterator[str]:
    import parasift

    for_texts, for_titles = itertools.tee(records)
    texts, titles = (record["text"] for record in for_texts), (record.get("title") for record in for_titles)
    return (result.text for result in parasift.clean_many(texts, titles=titles))


def pages(records: Records) -> Iterator[str]:
    import parasift

    # trafilatura has no topic filter either.
    results = parasift.clean_many((record["html"] for record in records), html=True, any_topic=True)
    return (result.text for result in results)


def pages_with_trafilatura(records: Records) -> Iterator[str]:
    import trafilatura

    return (trafilatura.extract(record["html"], include_comments=False) or "" for record in records)


if __name__ == "__main__":
    clean = {"articles": articles, "pages": pages, "trafilatura": pages_with_trafilatura}[sys.argv[1]]
    with open(sys.argv[2], "rb") as file:
        for text in clean(map(json.loads, file)):
            print(json.dumps({"text": text}))
