"""Finds and edits the files of a copy, which are hard links to the originals."""
import re

PROJECT_FILES = ("*.csproj", "*.props", "*.targets")


def find_files(root, *patterns):
    return sorted({path for pattern in patterns for path in root.rglob(pattern) if path.is_file() and not path.is_symlink()})


def replace_text(path, pattern, replacement):
    text, count = re.subn(pattern, replacement, read_text(path))
    if count:
        write_text(path, text)


def read_text(path):
    return path.read_bytes().decode(errors="surrogateescape")


def write_text(path, text):
    """Replaces a file without changing the original that it is a hard link to."""
    path.unlink(missing_ok=True)
    path.write_bytes(text.encode(errors="surrogateescape"))
