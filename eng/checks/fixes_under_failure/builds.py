"""Builds the program with the code fixes, and the program with the examples."""
import collections
import os
import re
import shutil
import time
import zipfile

from .pages import insert_examples
from .processes import REPOSITORY, SetupError, run_command

SOURCES = REPOSITORY / "eng" / "checks" / "fixes_under_failure"
UNSAFE_RULES = ["SPOF4001", "SPOF4004"]
HELPERS = ["HttpRetries.cs", "NpgsqlRetryInterceptor.cs"]
PACKAGE_REFERENCE = """<Project>
  <PropertyGroup>
    <RestoreAdditionalProjectSources>{folder}/feed</RestoreAdditionalProjectSources>
    <RestorePackagesPath>{folder}/packages</RestorePackagesPath>
    <RestoreAdditionalProjectFallbackFolders>{cache}</RestoreAdditionalProjectFallbackFolders>
  </PropertyGroup>
  <ItemGroup>
    <PackageReference Include="SpofAnalyzers" Version="[{version}]" PrivateAssets="all" />
  </ItemGroup>
</Project>
"""

Build = collections.namedtuple("Build", "folder assembly warnings errors")


def pack_analyzers(folder):
    run_command(["dotnet", "pack", "src/SpofAnalyzers.Package", "--output", folder, "--disable-build-servers"], REPOSITORY)
    return next(folder.glob("*.nupkg"))


def copy_package(package, feed, version):
    """Gives the copy a new version, so that NuGet cannot take an older package of the same version from its cache."""
    feed.mkdir()
    with zipfile.ZipFile(package) as source, zipfile.ZipFile(feed / f"SpofAnalyzers.{version}.nupkg", "w") as target:
        for name in source.namelist():
            content = source.read(name)
            if name.endswith(".nuspec"):
                content = re.sub(rb"<version>.*?</version>", f"<version>{version}</version>".encode(), content)
            target.writestr(name, content)


def copy_program(package, folder):
    """The copy reads the global NuGet cache, but restores what is missing there into the temporary folder."""
    version = f"0.0.0-run{time.time_ns()}"
    copy_package(package, folder / "feed", version)
    cache = run_command(["dotnet", "nuget", "locals", "global-packages", "--list"], folder).split("global-packages:")[1].strip()
    source = shutil.copytree(SOURCES / "program", folder / "source", ignore=shutil.ignore_patterns("bin", "obj"))
    reference = PACKAGE_REFERENCE.format(folder=folder, version=version, cache=cache if os.path.isdir(cache) else "")
    (source / "Directory.Build.props").write_text(reference)
    return source


def build_program(source, target):
    output = run_command(["dotnet", "build", "--output", target, "--disable-build-servers", "--tl:off"], source)
    [project] = source.glob("*.csproj")
    return Build(target, target / f"{project.stem}.dll", set(re.findall(r"(\w+)\.cs\(\d+,\d+\): warning (SPOF\d+)", output)), {})


def build_fixed_program(source, target):
    """Undoes the fixes in files that no longer compile, so that the other scenarios can run."""
    try:
        return build_program(source, target)
    except SetupError as error:
        errors = dict(re.findall(r"(\w+)\.cs\(\d+,\d+\): error (.*) \[", str(error)))
        if not errors:
            raise
    for file in errors:
        shutil.copy(SOURCES / "program" / f"{file}.cs", source)
    return build_program(source, target)._replace(errors=errors)


def build_before_and_after(package, tool, folder):
    source = copy_program(package or pack_analyzers(folder / "packed"), folder)
    before = build_program(source, folder / "before")
    fallback = source / "WithoutFallback.cs"
    fallback.write_text(insert_examples(fallback.read_text().replace("// {{", "{{")))
    run_command(["dotnet", "format", "analyzers", "--no-restore"], source)
    run_command(["dotnet", "restore"], source)
    for rule in UNSAFE_RULES:
        run_command([tool, "fix", rule, "--notes", "--unsafe", "--write"], source)
    return before, build_fixed_program(source, folder / "after")


def build_examples(folder):
    source = shutil.copytree(SOURCES / "examples", folder / "examples", ignore=shutil.ignore_patterns("bin", "obj"))
    for helper in HELPERS:
        shutil.copy(REPOSITORY / "samples" / "ResilientShop" / "src" / "Orders" / helper, source)
    for template in source.glob("*.template"):
        template.with_suffix(".cs").write_text(insert_examples(template.read_text()))
    return build_program(source, folder / "good")
