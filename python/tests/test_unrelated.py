from pathlib import Path

import parasift

ARTICLE = (Path(__file__).parents[2] / "docs/examples/unrelated.txt").read_text(encoding="utf-8")


def test_gossip_is_removed_unless_the_pass_is_off():
    assert "actress" not in parasift.clean(ARTICLE).text
    assert "actress" in parasift.clean(ARTICLE, keep_unrelated=True).text
