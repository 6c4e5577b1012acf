"""Reads the list of repositories and the ratings of their warnings."""
import csv
import dataclasses
import re

from .errors import CheckError

RATINGS = ("act", "minor", "false")
REPOSITORY_NAME = r"\w[\w.-]*/\w[\w.-]*"


@dataclasses.dataclass(frozen=True)
class Repository:
    """A GitHub repository, named OWNER/NAME, at one commit. `solution` is the file that --restore restores, or empty."""

    name: str
    commit: str
    is_quick: bool
    solution: str
    is_production: bool

    @property
    def short_name(self):
        return self.name.partition("/")[2]

    def has_name(self, name):
        return name.lower() in (self.name.lower(), self.short_name.lower())


def read_repositories(path):
    """Returns the repositories in the order of the file. Raises CheckError with the line of an invalid row."""
    columns = {
        "repository": REPOSITORY_NAME,
        "commit": "[0-9a-f]{40}",
        "quick": "(yes)?",
        "solution": r"(\w(?!.*\.\.).*)?",
        "production": "(yes)?",
    }
    rows = _read_rows(path, columns, key_length=1)
    return [Repository(name, commit, bool(quick), solution, bool(production)) for name, commit, quick, solution, production in rows]


def read_ratings(path):
    """Returns the ratings by (repository, rule, location, component). Raises CheckError with the line of an invalid row."""
    columns = {
        "repository": REPOSITORY_NAME,
        "rule": r"SPOF\d+",
        "location": ".*",
        "component": ".*",
        "rating": "|".join(RATINGS),
        "reason": ".+",
    }
    return {tuple(key): rating for *key, rating, _ in _read_rows(path, columns, key_length=4)}


def _read_rows(path, patterns_by_column, key_length):
    """Yields the validated rows of a CSV file, whose first `key_length` columns identify a row."""
    keys = set()
    with open(path, encoding="utf-8-sig", errors="replace", newline="") as file:
        reader = csv.reader(file)
        if next(reader, None) != list(patterns_by_column):
            raise CheckError(f"{path}:1: the header must be {','.join(patterns_by_column)}")
        for row in filter(None, reader):
            position = f"{path}:{reader.line_num}"
            if len(row) != len(patterns_by_column):
                raise CheckError(f"{position}: expected {len(patterns_by_column)} columns, but found {len(row)}")
            for (column, pattern), value in zip(patterns_by_column.items(), row):
                if not re.fullmatch(pattern, value):
                    raise CheckError(f"{position}: the {column} '{value}' does not match {pattern}")
            key = tuple(row[:key_length])
            if key in keys:
                raise CheckError(f"{position}: {' '.join(key)} is listed twice")
            keys.add(key)
            yield row
