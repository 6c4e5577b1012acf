"""Reads the "Good" examples from the rule pages, so that the check runs what the pages show."""
import re

from .processes import REPOSITORY, SetupError


def read_blocks(rule, heading="Good"):
    page = (REPOSITORY / "docs" / "rules" / f"{rule}.md").read_text(encoding="utf-8")
    section = page.partition(f"\n## {heading}\n")[2].partition("\n## ")[0]
    return re.findall(r"^```\w*\n(.*?)\n```", section, re.MULTILINE | re.DOTALL)


def find_example(placeholder, heading):
    rule, kind, selector = placeholder.groups()
    heading = {"good": "Good", "bad": "Bad"}.get(kind, heading)
    blocks = read_blocks(rule, heading)
    if kind != "line":
        matches = [block for number, block in enumerate(blocks, 1) if number == int(selector)]
    else:
        matches = [line for block in blocks for line in block.splitlines() if selector in line]
    if len(matches) != 1:
        raise SetupError(f"{placeholder[0]} has {len(matches)} matches in the {heading} section of {rule}.md")
    return matches[0]


def insert_examples(template, heading="Good"):
    """Replaces {{SPOF2001 block 2}} with the second code block, and {{SPOF2001 line TEXT}} with the line that contains the text.

    {{SPOF2001 good 2}} and {{SPOF2001 bad 2}} take the block from that section, whatever the heading.
    """
    return re.sub(r"\{\{(SPOF\d+) (block|good|bad|line) (.+?)\}\}", lambda match: find_example(match, heading), template)
