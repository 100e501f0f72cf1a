"""Measures the Python client's latency, and its batch throughput compared with the command line.

Run `python bench/client.py FILE.jsonl` with the package installed. It reads the first 3,000 articles.
"""

import itertools
import json
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import parasift

with open(sys.argv[1], "rb") as file:
    records = [json.loads(line) for line in itertools.islice(file, 3000)]
texts, titles = [record["text"] for record in records], [record.get("title") for record in records]
launcher = str(Path(__file__).resolve().parents[1] / "parasift")

command_line, batch, batch_without_spans, calls = [], [], [], []
with tempfile.NamedTemporaryFile("w", suffix=".jsonl") as articles:
    for text, title in zip(texts, titles, strict=True):
        print(json.dumps({"text": text, "title": title}), file=articles, flush=True)
    for _ in range(3):
        start = time.perf_counter()
        command = [launcher, "clean", articles.name, "--to=jsonl"]
        subprocess.run(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=True)
        command_line.append(time.perf_counter() - start)
        with parasift.Cleaner(any_topic=False) as cleaner:
            start = time.perf_counter()
            list(cleaner.clean_many(texts, titles=titles, spans=False))
            batch_without_spans.append(time.perf_counter() - start)
        with parasift.Cleaner(any_topic=False) as cleaner:
            start = time.perf_counter()
            list(cleaner.clean_many(texts, titles=titles))
            batch.append(time.perf_counter() - start)
            for text, title in zip(texts[:1000], titles, strict=False):
                start = time.perf_counter()
                cleaner.clean(text, title=title)
                calls.append(1000 * (time.perf_counter() - start))

theirs = statistics.median(command_line)
print(f"command line {theirs:.1f} s, including start-up")
for name, times in ("batch", batch), ("batch without spans", batch_without_spans):
    ours = statistics.median(times)
    print(f"{name} {ours:.1f} s: {theirs / ours:.0%} of its throughput")
print(f"warm call: median {statistics.median(calls):.1f} ms, mean {statistics.mean(calls):.1f} ms")
