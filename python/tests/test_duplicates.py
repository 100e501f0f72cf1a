import pandas
import pytest

import parasift
from samples import FOOTBALL, SCRAPED


def test_a_copy_gets_the_position_of_the_earlier_text():
    texts = [FOOTBALL, None, SCRAPED, "Short.", "Short.", "", SCRAPED.upper(), FOOTBALL + " Ends."]
    column = pandas.Series(texts, index=range(10, 18))
    assert parasift.find_duplicates(column) == [None, None, None, None, None, None, 2, 0]


def test_texts_are_remembered_across_batches_but_not_across_calls():
    assert parasift.find_duplicates(FOOTBALL for _ in range(600)) == [None] + [0] * 599
    assert parasift.find_duplicates([FOOTBALL]) == [None]
    assert parasift.find_duplicates([]) == []


def test_other_values_are_refused():
    with pytest.raises(TypeError, match="expected a list"):
        parasift.find_duplicates(FOOTBALL)
    with pytest.raises(parasift.RecordError, match="text at position 1"):
        parasift.find_duplicates([FOOTBALL, 7])
