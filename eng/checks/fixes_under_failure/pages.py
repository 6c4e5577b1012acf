"""Reads the "Good" examples from the rule pages, so that the check runs what the pages show."""
import re

from .processes import REPOSITORY, SetupError


def read_blocks(rule):
    page = (REPOSITORY / "docs" / "rules" / f"{rule}.md").read_text(encoding="utf-8")
    section = page.partition("\n## Good\n")[2].partition("\n## ")[0]
    return re.findall(r"^```\w*\n(.*?)\n```", section, re.MULTILINE | re.DOTALL)


def find_example(placeholder):
    rule, kind, selector = placeholder.groups()
    blocks = read_blocks(rule)
    if kind == "block":
        matches = [block for number, block in enumerate(blocks, 1) if number == int(selector)]
    else:
        matches = [line for block in blocks for line in block.splitlines() if selector in line]
    if len(matches) != 1:
        raise SetupError(f"{placeholder[0]} has {len(matches)} matches in the Good section of {rule}.md")
    return matches[0]


def insert_examples(template):
    """Replaces {{SPOF2001 block 2}} with the second code block, and {{SPOF2001 line TEXT}} with the line that contains the text."""
    return re.sub(r"\{\{(SPOF\d+) (block|line) (.+?)\}\}", find_example, template)
