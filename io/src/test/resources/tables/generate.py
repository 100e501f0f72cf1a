"""Regenerates the files in this folder. Requires duckdb, numpy, pandas, pyarrow and openpyxl."""
import datetime
import decimal

import duckdb
import numpy as np
import openpyxl
import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq

table = pa.table({
    "id": [1234567890123456789, 2],
    "text": ["Talks in Malmö.\nAdvert", None],
    "time": pa.array([datetime.datetime(2031, 3, 1, 12, 0, 0, 123456), None], pa.timestamp("us", "UTC")),
    "day": [datetime.date(2031, 3, 1), None],
    "tags": [["a", "b"], []],
    "meta": [{"score": 0.1, "paid": True}, None],
    "price": [decimal.Decimal("1.50"), None],
})
codecs = {"id": "none", "text": "snappy", "time": "gzip", "day": "zstd", "tags.list.element": "brotli", "price": "lz4"}
pq.write_table(table, "v1.parquet", compression=codecs, store_schema=False, row_group_size=1)
pq.write_table(table, "v2.parquet", compression="zstd", store_schema=False,
               data_page_version="2.0", use_dictionary=False)
pq.write_table(pa.table({"text": ["a" * 20_000_000]}), "large.parquet", compression="zstd", write_statistics=False)

blocks = [{"type": "p", "text": "Talks"}, {"type": "image", "url": "u"}, {"type": "p", "text": "Advert"}]
block = pa.struct([("type", pa.string()), ("text", pa.string()), ("url", pa.string())])
pq.write_table(pa.table({
    "body": pa.array([blocks, None, []], pa.list_(block)),
    "half": np.array([0.625, -2 ** -24, np.inf], "float16"),
}), "blocks.parquet", store_schema=False)
pq.write_table(pa.table({
    "id": [20240117.0, 2e23],
    "text": ["Talks", "Talks"],
    "score": pa.array([0.0001, 2.3], pa.float32()),
    "rates": [[1e-7], [-0.0, 12500000.5]],
    "fee": pa.array([0, 1], pa.decimal128(12, 8)),
}), "numbers.parquet", store_schema=False)
duckdb.sql("copy (select 'Talks' as text, interval '14 months 2 days 3.5 seconds' as age) to 'interval.parquet'")

ages = pd.to_timedelta(["26h 3min 0.5s", "-90min", None])
durations = pa.Table.from_pandas(pd.DataFrame({
    "text": ["Talks"] * 3, "meta": [{"a": 1, "b": [2]}] * 3, "age": ages.as_unit("ns"), "seconds": ages.as_unit("s"),
})).append_column("laps", pa.array([[1500], [], None], pa.list_(pa.duration("ms"))))
pq.write_table(durations.append_column("n", [[1, 2, 3]]), "durations.parquet", write_statistics=False)

# parquet-java compresses as a stream, which declares a window: 32 MB at level 20. This page gets the same frame header.
pq.write_table(pa.table({"text": ["Talks. " * 100_000]}), "zstd-window.parquet", compression="zstd",
               use_dictionary=False, write_statistics=False, store_schema=False)
with open("zstd-window.parquet", "r+b") as file:
    file.seek(file.read().index(bytes.fromhex("28b52ffd80")) + 5)
    file.write(bytes([(25 - 10) << 3]))

scores = [{"sport": 1.0, "business": 0.0}, {"sport": 0.0, "business": 1.0}, {"sport": 0.0, "business": 0.0}, None]
for name, kind in ("struct", None), ("map", pa.map_(pa.string(), pa.float32())):
    pq.write_table(pa.table({"text": ["Goal", "Profit", "Rain", "Talks"], "label": pa.array(scores, kind)}),
                   f"label-{name}.parquet", store_schema=False)

book = openpyxl.Workbook()
for row in ["Export"], [], ["id", "text", "day"], ["007", "Talks in Malmö.\nAdvert", datetime.date(2031, 3, 1)], [8]:
    book.active.append(row)
book.create_sheet("Notes").append(["Collected in March"])
more = book.create_sheet("More")
for row in ["text", "id"], ["More talks.", 9.5]:
    more.append(row)
book.save("sheets.xlsx")
