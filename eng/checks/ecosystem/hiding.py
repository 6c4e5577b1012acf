"""The law that a scan with one hidden input has more unknowns, but no other answer."""
import functools
import re
import shutil

from .claims import find_violations
from .files import PROJECT_FILES, find_files, read_text, replace_text, write_text
from .trials import Change

TITLE = "Hidden inputs"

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


def find_changes(copy, claims):
    """Returns the inputs that can be hidden. Hiding one does not change how the system behaves."""
    root = copy.root
    projects = [project for project in claims.document["projects"] if project["kind"] != "test"]
    return [*_find_packages(projects), *_find_libraries(projects), *_find_charts(root), *_find_modules(root), *_find_settings(root)]


def check(_change, original, copy):
    return find_violations(original, copy.scan())


def _find_packages(projects):
    for package in sorted({package for project in projects for package in project["load"]["packagesStubbed"]}):
        yield Change("package", package, functools.partial(_remove_bundled_package, package), is_in_tool=True)
        if not package.startswith(("Microsoft.", "System.")):
            yield Change("library model", package, functools.partial(_rename_vendor, package.partition(".")[0]))


def _remove_bundled_package(package, tool):
    replace_text(tool / "libraries/index.txt", rf"(?mi)^{re.escape(package)}\t.*\n", "")


def _rename_vendor(vendor, root):
    """Gives the packages and namespaces of a vendor a name that no model has."""
    for path in find_files(root, "*.cs", *PROJECT_FILES):
        replace_text(path, rf'(?i)(^\W*(?:global )?using |\n(?:global )?using |(?:Package\w+|Using) Include="){re.escape(vendor)}(?=[.;"])', r"\1Hidden")


def _find_libraries(projects):
    referenced = {path for project in projects for path in project["references"]}
    for project in projects:
        if project["kind"] == "library" and project["path"] in referenced:
            yield Change("library source", project["path"], functools.partial(_replace_with_package, project))


def _replace_with_package(project, root):
    path = root / project["path"]
    reference = rf'<ProjectReference\s+Include="(?:[^"]*[\\/])?{re.escape(path.name)}"[^>]*/>'
    path.unlink()
    for other in find_files(root, *PROJECT_FILES):
        replace_text(other, reference, f'<PackageReference Include="{project["assemblyName"]}" Version="1.0.0" />')
    for solution in find_files(root, "*.sln", "*.slnx"):
        replace_text(solution, rf'.*["\\/]{re.escape(path.name)}".*\n(EndProject\s*\n)?', "")


def _find_charts(root):
    for chart in find_files(root, "Chart.yaml"):
        text = read_text(chart)
        local = [chart.parent / "charts" / name for name in re.findall(r"[-{] *name: *([\w-]+)", text)]
        for folder in local + [chart.parent / path for path in re.findall(r"file://([\w./-]+)", text)]:
            if name := _find_relative_path(folder, root):
                yield Change("chart dependency", name, functools.partial(_delete, name))


def _find_modules(root):
    for files, pattern, replacement in MODULE_FORMS:
        names = {_find_relative_path(path.parent / match[2], root) for path in find_files(root, files) for match in re.finditer(pattern, read_text(path))}
        for name in sorted(names - {None}):
            yield Change("module", name, functools.partial(_make_module_remote, name, files, pattern, replacement))


def _make_module_remote(name, files, pattern, replacement, root):
    def redirect(folder, match):
        return match.expand(replacement) if _find_relative_path(folder / match[2], root) == name else match[0]

    for path in find_files(root, files):
        replace_text(path, pattern, functools.partial(redirect, path.parent))
    _delete(name, root)


def _find_settings(root):
    for files, pattern, replacement in SETTING_FORMS:
        for path in find_files(root, files):
            text, relative = read_text(path), path.relative_to(root)
            for match in re.finditer(pattern, text):
                line = text.count("\n", 0, match.end()) + 1
                yield Change("setting", f"{relative}:{line}", functools.partial(_hide_value, relative, match, replacement))


def _hide_value(relative, match, replacement, root):
    write_text(root / relative, match.string[: match.start()] + match.expand(replacement) + match.string[match.end() :])


def _find_relative_path(path, root):
    """Returns the path relative to the root, or None unless it exists below the root."""
    path, root = path.resolve(), root.resolve()
    return str(path.relative_to(root)) if path.exists() and root in path.parents else None


def _delete(name, root):
    if (root / name).is_dir():
        shutil.rmtree(root / name)
    else:
        (root / name).unlink()
