"""Finds the inputs of a system that can be hidden from a scan. Hiding one does not change how the system behaves."""
import dataclasses
import functools
import re
import shutil
from collections.abc import Callable
from pathlib import Path

PROJECT_FILES = ("*.csproj", "*.props", "*.targets")

# For each kind of file: a setting with its value, and the same setting with a value that is supplied at deployment.
SETTING_FORMS = [
    ("*.y*ml", r"""(name: *["']?\w+__\w+["']?,?\s+)value: *("[^"\n]*"|[^\s,{}"|>]+(?= *[}\r\n]))""", r"\1valueFrom: { secretKeyRef: { name: hidden, key: value } }"),
    ("*compose*.y*ml", r"(?m)^( +(?:- \w+__\w+=|\w+__\w+: ))[^\s|>].*", r"\1${HIDDEN}"),
    ("appsettings.json", r'("[\w:]+": *)("[^"\\\n]*(?:://|=)[^"\\\n]*"|true|false)', r'\1"#{Hidden}#"'),
]

# For each kind of file: the reference to a local module, and the same reference to a remote one.
MODULE_FORMS = [
    ("*.tf", r'(\bsource\s*=\s*")(\.\.?/[^"]+)', r"\1git::https://example.com/hidden.git"),
    ("*.bicep", r"(?m)^(module \w+ ')([^':]+\.bicep)", r"\1br:example.com/hidden:1"),
]


@dataclasses.dataclass(frozen=True)
class Omission:
    """One input to hide. `apply` changes a copy of the scanned folder, or of the tool's folder if `is_in_tool` is set."""

    kind: str
    name: str
    apply: Callable[[Path], None]
    is_in_tool: bool = False


def find_omissions(root, document):
    """Returns what can be hidden in a folder, given the JSON result of its scan."""
    projects = [project for project in document["projects"] if project["kind"] != "test"]
    return [*_find_packages(projects), *_find_libraries(projects), *_find_charts(root), *_find_modules(root), *_find_settings(root)]


def _find_packages(projects):
    for package in sorted({package for project in projects for package in project["load"]["packagesStubbed"]}):
        yield Omission("package", package, functools.partial(_remove_bundled_package, package), is_in_tool=True)
        if not package.startswith(("Microsoft.", "System.")):
            yield Omission("library model", package, functools.partial(_rename_vendor, package.partition(".")[0]))


def _remove_bundled_package(package, tool):
    _replace(tool / "libraries/index.txt", rf"(?mi)^{re.escape(package)}\t.*\n", "")


def _rename_vendor(vendor, root):
    """Gives the packages and namespaces of a vendor a name that no model has."""
    for path in _find_files(root, "*.cs", *PROJECT_FILES):
        _replace(path, rf'(?i)(^\W*(?:global )?using |\n(?:global )?using |(?:Package\w+|Using) Include="){re.escape(vendor)}(?=[.;"])', r"\1Hidden")


def _find_libraries(projects):
    referenced = {path for project in projects for path in project["references"]}
    for project in projects:
        if project["kind"] == "library" and project["path"] in referenced:
            yield Omission("library source", project["path"], functools.partial(_replace_with_package, project))


def _replace_with_package(project, root):
    path = root / project["path"]
    reference = rf'<ProjectReference\s+Include="(?:[^"]*[\\/])?{re.escape(path.name)}"[^>]*/>'
    path.unlink()
    for other in _find_files(root, *PROJECT_FILES):
        _replace(other, reference, f'<PackageReference Include="{project["assemblyName"]}" Version="1.0.0" />')
    for solution in _find_files(root, "*.sln", "*.slnx"):
        _replace(solution, rf'.*["\\/]{re.escape(path.name)}".*\n(EndProject\s*\n)?', "")


def _find_charts(root):
    for chart in _find_files(root, "Chart.yaml"):
        text = _read(chart)
        local = [chart.parent / "charts" / name for name in re.findall(r"[-{] *name: *([\w-]+)", text)]
        for folder in local + [chart.parent / path for path in re.findall(r"file://([\w./-]+)", text)]:
            if name := _find_relative_path(folder, root):
                yield Omission("chart dependency", name, functools.partial(_delete, name))


def _find_modules(root):
    for files, pattern, replacement in MODULE_FORMS:
        names = {_find_relative_path(path.parent / match[2], root) for path in _find_files(root, files) for match in re.finditer(pattern, _read(path))}
        for name in sorted(names - {None}):
            yield Omission("module", name, functools.partial(_make_module_remote, name, files, pattern, replacement))


def _make_module_remote(name, files, pattern, replacement, root):
    def redirect(folder, match):
        return match.expand(replacement) if _find_relative_path(folder / match[2], root) == name else match[0]

    for path in _find_files(root, files):
        _replace(path, pattern, functools.partial(redirect, path.parent))
    _delete(name, root)


def _find_settings(root):
    for files, pattern, replacement in SETTING_FORMS:
        for path in _find_files(root, files):
            text, relative = _read(path), path.relative_to(root)
            for match in re.finditer(pattern, text):
                line = text.count("\n", 0, match.end()) + 1
                yield Omission("setting", f"{relative}:{line}", functools.partial(_hide_value, relative, match, replacement))


def _hide_value(relative, match, replacement, root):
    _write(root / relative, match.string[: match.start()] + match.expand(replacement) + match.string[match.end() :])


def _find_relative_path(path, root):
    """Returns the path relative to the root, or None unless it exists below the root."""
    path, root = path.resolve(), root.resolve()
    return str(path.relative_to(root)) if path.exists() and root in path.parents else None


def _find_files(root, *patterns):
    return sorted(path for pattern in patterns for path in root.rglob(pattern) if path.is_file() and not path.is_symlink())


def _delete(name, root):
    if (root / name).is_dir():
        shutil.rmtree(root / name)
    else:
        (root / name).unlink()


def _replace(path, pattern, replacement):
    text, count = re.subn(pattern, replacement, _read(path))
    if count:
        _write(path, text)


def _read(path):
    return path.read_bytes().decode(errors="surrogateescape")


def _write(path, text):
    """Replaces a file without changing the original that it is a hard link to."""
    path.unlink()
    path.write_bytes(text.encode(errors="surrogateescape"))
