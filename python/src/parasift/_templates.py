"""The table of lines that recur on each site."""

import csv
import io
import os
import re
from dataclasses import dataclass, field
from pathlib import Path
from typing import Literal, NamedTuple, cast

type Decision = Literal["drop", "keep", "auto"]
type Match = Literal["words", "names", "prefix"]

# The file has an extra apostrophe before any text that a spreadsheet would evaluate as a formula.
_FORMULA_ESCAPE = re.compile("^'(?='*[\x00- ]*[-=+@\uff1d\uff0b\uff0d\uff20])")


class Template(NamedTuple):
    """A line that recurs on a site, as in a row of a template file.

    Attributes:
        site: The site; empty if the template applies to every site.
        line: An example of the line.
        articles: The number of the site's articles that contain the line.
        site_articles: The number of the site's articles.
        fraction: The first number divided by the second.
        decision: Whether matching lines are dropped, kept or, with "auto", left to the model.
        match: Whether a line must have the same words, may differ in names, or needs only the same prefix.
        probability: The estimated probability that the line is boilerplate.
        min_score: The spam probability that the model must give a matching line before it is dropped.
    """

    site: str
    line: str
    articles: int
    site_articles: int
    fraction: float
    decision: Decision
    match: Match
    probability: float
    min_score: float


@dataclass(frozen=True)
class Templates:
    """The result of learn_templates, which can be passed as the option ``templates``. It can be pickled.

    Attributes:
        content: The bytes of the template file.
    """

    content: bytes = field(repr=False)

    @property
    def rows(self) -> list[Template]:
        """The templates, sorted by site and then by descending count."""
        table = io.StringIO(self.content.decode("utf-8-sig"), newline="")
        return [_template(row) for row in csv.DictReader(table)]

    def save(self, path: str | os.PathLike[str]) -> None:
        """Writes a CSV file, which you can edit and pass as ``templates`` or to the command line."""
        Path(path).expanduser().write_bytes(self.content)


def _template(row: dict[str, str]) -> Template:
    return Template(
        site=_FORMULA_ESCAPE.sub("", row["site"]),
        line=_FORMULA_ESCAPE.sub("", row["line"]),
        articles=int(row["articles"]),
        site_articles=int(row["site_articles"]),
        fraction=float(row["fraction"]),
        decision=cast(Decision, row["decision"]),
        match=cast(Match, row["match"]),
        probability=float(row["probability"]),
        min_score=float(row["min_score"]),
    )
