"""Each text is a whole article, although the command line joins rows that name their article."""

import parasift


def test_texts_with_the_same_title_stay_separate():
    texts = [f"Envoys met in Geneva on day {day} of the ceasefire talks." for day in range(8)]
    results = parasift.clean_many(texts, titles=["Talks"] * 4 + ["Ceasefire"] * 4)
    assert [result.text for result in results] == texts
