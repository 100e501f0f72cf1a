import re
import shutil

from samples import PROJECT


def test_the_classification_guide_prints_what_its_comments_say(tmp_path, monkeypatch, capsys):
    shutil.copytree(PROJECT / "docs/examples", tmp_path / "docs/examples")
    monkeypatch.chdir(tmp_path)
    guide = (PROJECT / "docs/guides/text-classification.md").read_text(encoding="utf-8")
    code = "\n".join(re.findall("(?s)```python\n(.*?)```", guide))
    expected = re.findall(r"(?m)^print\(.*\)  # (.*)$", code)
    exec(code, {})
    assert expected
    assert capsys.readouterr().out.splitlines() == expected
    assert (tmp_path / "sections.psm").exists()
