"""Does one task of `parasift bench interfaces` as the Python guide shows it.

Usage: python bench/interfaces.py TASK INPUT OUTPUT MODEL
"""

import csv
import json
import sys

import parasift

task, source, output, model = sys.argv[1:5]
with open(source, encoding="utf-8", newline="") as file:
    rows = list(csv.DictReader(file) if source.endswith(".csv") else map(json.loads, file))
texts, labels = [row["text"] for row in rows], [row.get("label", "") for row in rows]

match task:
    case "train-scratch" | "train-texts" | "train-multi-label":
        targets = [cell.split(";") for cell in labels] if task == "train-multi-label" else labels
        classifier = parasift.TextClassifier().fit(texts, targets)
        classifier.save(output)
        print(classifier.summary_)
    case "train-correction":
        print(parasift.correct_topic(texts, labels, output).summary)
    case "train-topic":
        print(parasift.train_topic(texts, [label == "on-topic" for label in labels], output).summary)
    case "predict":
        print("\n".join(parasift.TextClassifier.load(model).predict(texts)))
    case "evaluate":
        print(len(texts), "rows scored:", parasift.TextClassifier.load(model).score(texts, labels))
    case "clean":
        for result in parasift.clean_many(texts):
            print(json.dumps({"text": result.text}))
    case "clean-each":
        for text in texts:
            print(len(parasift.clean(text).text))
    case "classify":
        for paragraphs in parasift.classify_many(texts):
            print(*(paragraph.decision for paragraph in paragraphs))
    case _:
        sys.exit(f"unknown task {task}")
