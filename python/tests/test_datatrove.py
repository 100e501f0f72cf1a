import json

import pandas
import pytest
from datatrove.data import Document
from datatrove.executor import LocalPipelineExecutor
from datatrove.pipeline.readers import JsonlReader
from datatrove.pipeline.writers import JsonlWriter, ParquetWriter

from parasift.datatrove import ParasiftFilter
from samples import FOOTBALL, PAGE, PROMO, SCRAPED, TALKS, lines


def read(folder):
    records = (json.loads(line) for file in folder.iterdir() for line in file.read_text().splitlines())
    return {record["id"]: record for record in records}


@pytest.mark.parametrize(("workers", "method"), [(1, "forkserver"), (2, "forkserver"), (2, "fork")])
def test_a_pipeline_cleans_keeps_and_drops(tmp_path, workers, method):
    (tmp_path / "in").mkdir()
    for part in "ab":
        texts = {"talks": SCRAPED, "football": FOOTBALL, "promo": PROMO, "large": TALKS * 99}
        records = [json.dumps({"id": f"{part}-{name}", "text": text}) for name, text in texts.items()]
        (tmp_path / f"in/{part}.jsonl").write_text("\n".join(records))
    step = ParasiftFilter(JsonlWriter(str(tmp_path / "dropped"), compression=None), largest_record="8k")
    pipeline = [JsonlReader(str(tmp_path / "in")), step, JsonlWriter(str(tmp_path / "out"), compression=None)]
    logs = str(tmp_path / "logs")

    stats = LocalPipelineExecutor(pipeline, tasks=2, workers=workers, start_method=method, logging_dir=logs).run()

    kept, dropped = read(tmp_path / "out"), read(tmp_path / "dropped")
    assert sorted(kept) == ["a-large", "a-talks", "b-large", "b-talks"]
    assert lines(kept["b-talks"]["text"]) == lines(TALKS)
    assert kept["b-talks"]["metadata"]["parasift_topic"] == "on-topic"
    assert (kept["a-large"]["text"], kept["a-large"]["metadata"]["parasift_outcome"]) == (TALKS * 99, "error")
    assert sorted(dropped) == ["a-football", "a-promo", "b-football", "b-promo"]
    assert dropped["a-football"]["text"] == FOOTBALL
    assert dropped["a-football"]["metadata"]["filter_reason"] == "off-topic"
    assert stats.stats[1]["errors"].total == 2


def test_the_step_reads_pages_and_titles():
    step = ParasiftFilter(html=True, title_key="headline", any_topic=True)
    titles = ["War in Ukraine", "Football results"]
    war, sport = step.run(Document(PAGE, title, metadata={"headline": title}) for title in titles)
    assert lines(war.text) == lines(sport.text) == lines(TALKS)
    assert war.metadata["parasift_topic_probability"] > sport.metadata["parasift_topic_probability"]


def test_parquet_output_can_start_with_an_unchecked_topic(tmp_path):
    italian = (
        "Il governo ha annunciato che i negoziati con la delegazione riprenderanno la prossima settimana a Roma, "
        "dove sono attesi anche i ministri degli esteri che non hanno partecipato al primo incontro."
    )
    documents = ParasiftFilter(keep_other_languages=True).run([Document(italian, "it"), Document(TALKS, "en")])
    list(ParquetWriter(str(tmp_path), batch_size=1).run(documents))
    unchecked, checked = (row["parasift_topic_probability"] for row in pandas.read_parquet(tmp_path)["metadata"])
    assert pandas.isna(unchecked) and checked > 0.5
