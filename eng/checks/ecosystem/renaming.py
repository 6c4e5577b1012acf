"""The law that a consistent renaming may turn a claim into a question, but not into another unconditional claim."""
import functools
import re
from pathlib import Path

from .claims import Violation, get_safe_rows, get_warnings
from .files import PROJECT_FILES, find_files, replace_text
from .trials import Change

TITLE = "Renaming"

# A word that suggests nothing.
NEW_NAME = "quokka"

MANIFESTS = ("*.y*ml", "*.tpl", "*.tf", "*.tfvars", "*.bicep*", "*.json", "*.conf", "*.env", ".env")
TEXT_FILES = (*MANIFESTS, *PROJECT_FILES, "*.cs", "*.sln*", "*.sh", "*.ps1", "*Dockerfile*", "Makefile")

# Tools require these names.
RESERVED_FOLDERS = {"templates", "charts", ".github", "workflows"}


def find_changes(copy, claims):
    document = claims.document
    components = [item for target in document["targets"] if target["role"] == "analyzed" for item in target["components"]]
    paths = {Path(step["at"]["path"]) for item in components for step in item["evidence"] if step["layer"] == "manifest"}
    for name in sorted({part for path in paths for part in path.parent.parts} - RESERVED_FOLDERS):
        yield _create_change("folder", name, NEW_NAME, _rename_folder)
    for name in sorted({path.name for path in find_files(copy.root, "values[-.]*.y*ml")}):
        yield _create_change("values file", name, f"values-{NEW_NAME}.yaml", _rename_file)
    for name in sorted({item["name"] for item in components if item.get("projects") and _is_in_yaml(item)}):
        yield _create_change("workload", name, NEW_NAME, _rename_workload)

    projects = [project for project in document["projects"] if project["kind"] != "test"]
    for name in sorted({Path(project["path"]).stem for project in projects if project["path"].endswith(".csproj")}):
        yield _create_change("project", name, NEW_NAME.title(), _rename_project)
    owners = {project["assemblyName"].partition(".")[0] for project in projects}
    for name in sorted({package for project in projects for package in project["load"]["packagesMissing"]}):
        if (owner := name.partition(".")[0]) in owners:
            yield _create_change("package", name, f"{owner}.{NEW_NAME.title()}", _rename_package)


def check(change, original, copy):
    renamed = copy.scan(includes_routes=False)
    return sorted({*_find_reversed_claims(original, renamed, change), *_find_reversed_claims(renamed, original, change)})


def _find_reversed_claims(one, other, change):
    """Yields the unconditional warnings of a scan about which the other has a ✓, or neither a finding nor a question."""

    def normalize(name):
        return re.sub("|".join(map(re.escape, change.subject)), "*", name, flags=re.IGNORECASE)

    def get_identities(item):
        lines = {(normalize(step["at"]["path"]), step["at"]["line"]) for step in item["chain"][:1] if step["layer"] == "code"}
        return {(item["ruleId"], normalize(item["nodeName"])), *lines}

    kept = {identity for item in other.document["findings"] for identity in get_identities(item)}
    kept |= {(normalize(step["at"]["path"]), step["at"]["line"]) for item in other.document["findings"] for step in item["chain"]}
    questions = {normalize(row["name"]) for row in other.document["failureModes"]["rows"] if row["status"] == "question"}
    safe = set(map(normalize, get_safe_rows(other)))
    for item in get_warnings(one):
        name = normalize(item["nodeName"])
        if "condition" in item:
            continue
        if item.get("class") == "instance" and name in safe:
            yield Violation("warning or ✓", f"{item['ruleId']} {item['nodeName']}", is_all_clear=True)
        elif not get_identities(item) & kept and name not in questions:
            yield Violation("warning or silence", f"{item['ruleId']} {item['nodeName']}")


def _create_change(kind, old, new, rename):
    return Change(kind, old, functools.partial(rename, old, new), subject=(old, new))


def _is_in_yaml(component):
    return any(step["at"]["path"].endswith((".yml", ".yaml")) for step in component["evidence"])


def _rename_folder(old, new, root):
    name = re.escape(old)
    in_path = rf"(?<![\w.-]){name}(?=[/\\])|(?<=[/\\]){name}(?![\w.-])"
    _replace_all(root, TEXT_FILES, in_path, new)
    _replace_all(root, ["kustomization.y*ml"], rf"(?m)(?<=- ){name}(?=\s*$)", new)
    _replace_all(root, ["*.y*ml"], rf"(?m)((?:directory|path|context): *[\"']?){name}(?=[\"']?\s*$)", rf"\1{new}")
    for folder in sorted((path for path in root.rglob(old) if path.is_dir()), reverse=True):
        folder.rename(folder.with_name(new))


def _rename_file(old, new, root):
    _replace_all(root, TEXT_FILES, rf"(?<![\w.-]){re.escape(old)}", new)
    for path in find_files(root, old):
        path.rename(path.with_name(new))


def _rename_workload(old, new, root):
    """Renames the workload, its labels and its host name. Paths and images keep their names."""
    name = re.escape(old)
    value = rf"(?m)^(?!\s*-? *(?:image|repository|context|dockerfile|path):)(.*?(?:^\s*|[:=-] +[\"']?|[=\"']))"
    _replace_all(root, ["*.y*ml"], rf"{value}{name}(?=[\"':,\s}}]|$)", rf"\1{new}")
    _replace_all(root, TEXT_FILES, rf"(?<=://){name}(?![\w-])", new)


def _rename_project(old, new, root):
    _replace_all(root, TEXT_FILES, rf"(?<![\w.]){re.escape(old)}(?=\.(csproj|dll)\b)", new)
    _replace_all(root, ["*.cs"], rf"(?<=Projects\.){re.sub(r'[.-]', '_', old)}\b", new)
    for path in find_files(root, f"{old}.csproj"):
        path.rename(path.with_name(f"{new}.csproj"))


def _rename_package(old, new, root):
    _replace_all(root, PROJECT_FILES, rf'(Package\w+ Include="){re.escape(old)}"', rf'\1{new}"')


def _replace_all(root, files, pattern, replacement):
    for path in find_files(root, *files):
        replace_text(path, pattern, replacement)
