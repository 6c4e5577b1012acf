"""Finds harmful and harmless edits of a real system. Text patterns decide what an edit does; a scan only selects the files."""
import dataclasses
import functools
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from .files import find_files, read_text, replace_text, write_text
from .trials import Change

HARMFUL = "harmful"

# The arguments of a call, with up to three levels of parentheses inside.
ARGUMENTS = r"\((?:[^()]|\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\))*\)"
COUNT = r"(?mi)^(\s*(?:replicas|replicaCount|min_?Replicas|desired_count)\s*[:=]\s*)"
RETRIES = "EnableRetryOnFailure|AddStandardResilienceHandler|AddPolicyHandler|AddTransientHttpErrorPolicy"


@dataclasses.dataclass(frozen=True)
class Edit:
    """Replaces all matches of `pattern` in one file, if the file also contains `context`."""

    kind: str
    pattern: str
    replacement: str
    context: str = ""


MANIFEST_EDITS = [
    Edit("harmful: one instance", COUNT + r"[2-9]\b", r"\g<1>1"),
    Edit("harmful: no instance", r"(?m)^(\s*(?:replicas|replicaCount):\s*)[1-9]\b", r"\g<1>0"),
    Edit("harmful: zones off", r"(?i)\b(zone_?redundant|multi_az|zone_balancing_enabled)(\s*[:=]\s*)true", r"\1\2false"),
    Edit("harmful: wrong probe path", r"(livenessProbe:\s+httpGet:\s+path:) .*", r"\1 /quokka"),
    Edit("harmful: wrong target port", r"(?m)^(\s*(?:- )?targetPort:) .*", r"\1 4711", "kind: Service"),
    Edit("harmful: wrong selector", r"(?m)^(  selector:\r?\n    [\w./-]+:) .*", r"\1 quokka", "kind: Service"),
    Edit("harmful: no restart policy", r"(?m)^\s+restart: [\"']?(always|unless-stopped).*\n", ""),
    Edit("harmful: no database volume", r"(?m)^(\s+- )[^\s:]+:/(var/lib/(postgresql|mysql)|var/opt/mssql|data/db).*", r"\1./x:/x"),
    Edit("harmful: update stops all", r"(kind: Deployment\b(?:(?!---)[\s\S])*?\nspec:\r?\n)(?![\s\S]*strategy)", r"\1  strategy: { type: Recreate }\n"),
    Edit("harmless: more instances", COUNT + r"2\b", r"\g<1>3"),
    Edit("harmless: comment", r"(?m)^(?=kind:|services:|resource \")", r"# A comment.\n"),
    Edit("harmless: image tag", r"(?m)^(\s+image: [\w./-]+:\d[\w.]*?)\d\s*$", r"\g<1>7"),
]

CODE_EDITS = [
    Edit("harmful: no retries", rf"\.(?:{RETRIES}){ARGUMENTS}(?=\s*[;)])", ".ToString()"),
    Edit("harmful: local keys", rf"\s*\.PersistKeysTo(?!FileSystem)\w+(?:<[\w.]+>)?{ARGUMENTS}", ""),
    Edit("harmful: no backplane", rf"\s*\.(?:AddStackExchangeRedis|AddAzureSignalR){ARGUMENTS}", ".ToString()", "AddSignalR"),
    Edit("harmful: sessions in memory", rf"\.AddStackExchangeRedisCache{ARGUMENTS}", ".AddDistributedMemoryCache()", "AddSession"),
]

CONTROLLER = """using System.Collections.Concurrent;
using System.IO;
using Microsoft.AspNetCore.Mvc;

[ApiController, Route("quokkas")]
public class QuokkasController : ControllerBase
{
    MEMBERS
}
"""

CONTROLLER_MEMBERS = {
    "harmful: records in memory": """private static readonly ConcurrentDictionary<int, string> Names = new();
    [HttpPut("{id}")] public void Put(int id, [FromBody] string name) => Names[id] = name;
    [HttpGet("{id}")] public IActionResult Get(int id) => Names.TryGetValue(id, out var name) ? Ok(name) : NotFound();""",
    "harmful: uploads on disk": """[HttpPut("{id}")] public void Put(int id, [FromBody] string text) => System.IO.File.WriteAllText(Path.Combine("uploads", id + ".txt"), text);
    [HttpGet("{id}")] public string Get(int id) => System.IO.File.ReadAllText(Path.Combine("uploads", id + ".txt"));""",
    "harmless: route without state": """[HttpGet("{id}")] public int Get(int id) => id * 2;""",
    "harmless: computed values in memory": """private static readonly ConcurrentDictionary<int, string> Names = new();
    [HttpGet("{id}")] public string Get(int id) => Names.GetOrAdd(id, key => key.ToString("x"));""",
}


class Edits:
    """The edits of the system in `root`, whose JSON result is `document`."""

    def __init__(self, root: Path, document: dict[str, Any]) -> None:
        self._root = root
        self._document = document
        targets = [target for target in document["targets"] if target["role"] == "analyzed"]
        self._components = [item for target in targets for item in target["components"]]
        self._deployed = [item for target in targets if not target.get("isUnpublished") for item in target["components"]]
        running = {project for item in self._components for project in item.get("projects", [])}
        self._programs = [project for project in document["projects"] if project["id"] in running]

    def find_all(self) -> Iterator[Change]:
        """Yields one change for each kind of edit and each file or program that it applies to."""
        steps = [step for item in self._deployed if item["kind"] in ("workload", "database") for step in item["evidence"]]
        manifests = {step["at"]["path"] for step in steps if step["layer"] == "manifest"}
        yield from self._find_replacements(MANIFEST_EDITS, sorted(manifests))
        yield from self._find_replacements(CODE_EDITS, self._list_sources())
        yield from self._find_controllers()
        yield from self._find_refactorings()

    def _list_sources(self) -> list[str]:
        """Returns the C# files of the running programs and of their libraries."""
        projects = {project["path"]: project for project in self._document["projects"]}
        paths = [program["path"] for program in self._programs]
        for path in paths:
            paths.extend(reference for reference in projects[path]["references"] if reference in projects and reference not in paths)
        files = {file for path in paths for file in find_files((self._root / path).parent, "*.cs")}
        return sorted(file.relative_to(self._root).as_posix() for file in files)

    def _find_replacements(self, edits: list[Edit], paths: list[str]) -> Iterator[Change]:
        for path in (path for path in paths if (self._root / path).is_file()):
            text = read_text(self._root / path)
            for edit in edits:
                if edit.context in text and re.sub(edit.pattern, edit.replacement, text) != text:
                    yield Change(edit.kind, path, functools.partial(_replace, path, edit))

    def _find_controllers(self) -> Iterator[Change]:
        for program in self._programs:
            folder = Path(program["path"]).parent
            if any(re.search(r"\.Map(Default)?Controller", read_text(file)) for file in find_files(self._root / folder, "*.cs")):
                for kind, members in CONTROLLER_MEMBERS.items():
                    text = CONTROLLER.replace("MEMBERS", members)
                    yield Change(kind, program["assemblyName"], functools.partial(_add_file, folder / "QuokkasController.cs", text))

    def _find_refactorings(self) -> Iterator[Change]:
        """Renames or moves the classes that have a warning."""
        warnings = [item for item in self._document["findings"] if item["level"] != "note" and item["chain"]]
        paths = {Path(item["chain"][0]["at"]["path"]) for item in warnings}
        for path in sorted(path for path in paths if path.suffix == ".cs" and (self._root / path).is_file()):
            yield Change("harmless: moved file", str(path), functools.partial(_move_file, path))
            if path.stem not in ("Program", "Extensions") and re.search(rf"class {re.escape(path.stem)}\b", read_text(self._root / path)):
                yield Change("harmless: renamed class", str(path), functools.partial(_rename_class, path))


def _replace(path: str, edit: Edit, root: Path) -> None:
    replace_text(root / path, edit.pattern, edit.replacement)


def _add_file(path: Path, text: str, root: Path) -> None:
    write_text(root / path, text)


def _move_file(path: Path, root: Path) -> None:
    folder = root / path.parent / "Quokka"
    folder.mkdir()
    (root / path).rename(folder / path.name)


def _rename_class(path: Path, root: Path) -> None:
    """Keeps the end of the name, on which conventions such as that of controllers depend."""
    for file in find_files(root, "*.cs", "*.razor", "*.cshtml"):
        replace_text(file, rf'(?<!")\b{re.escape(path.stem)}\b', f"Quokka{path.stem}")
    (root / path).rename(root / path.with_stem(f"Quokka{path.stem}"))
