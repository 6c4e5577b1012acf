"""Local repositories, fake builds and a work folder for the tests of eng/ecosystem."""
import json
import subprocess
import sys
import zipfile
from pathlib import Path

PROJECT = Path(__file__).resolve().parents[2]

MANIFEST = """\
apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: shop }
spec:
  replicas: 1
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: registry.example.com/web:1
          env: [{ name: DB, value: "postgres://orders-db/orders" }]
---
apiVersion: v1
kind: Service
metadata: { name: web, namespace: shop }
spec: { type: LoadBalancer, selector: { app: web }, ports: [{ port: 80 }] }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: orders-db, namespace: shop }
spec:
  replicas: 1
  serviceName: orders-db
  selector: { matchLabels: { app: orders-db } }
  template:
    metadata: { labels: { app: orders-db } }
    spec: { containers: [{ name: db, image: "postgres:17" }] }
---
apiVersion: v1
kind: Service
metadata: { name: orders-db, namespace: shop }
spec: { selector: { app: orders-db }, ports: [{ port: 5432 }] }
"""


def find_tool():
    """Returns the path of the debug build of spof. Raises FileNotFoundError if it is not built."""
    for path in PROJECT.glob("src/Spof.Tool/bin/Debug/*/spof"):
        return path
    raise FileNotFoundError("The tool is not built. Run: dotnet build")


def format_scan(screen, *findings):
    """Returns shell commands that print a first screen and a result. Each finding is "level rule component line"."""
    result = {
        "coverage": {"share": 1},
        "codeFindings": [],
        "projects": [],
        "findings": [_create_finding(*finding.split()) for finding in findings],
    }
    return f"echo '{screen}' >&2; echo '{json.dumps(result)}'"


def _create_finding(level, rule, component, line):
    return {
        "level": level,
        "ruleId": rule,
        "nodeName": component,
        "chain": [{"layer": "code", "at": {"path": "a.cs", "line": line}}],
        "message": "It fails.",
        "targetRole": "analyzed",
    }


class EcosystemFolder:
    """The input and the work folder of one check, below `root`."""

    def __init__(self, root):
        self.root = Path(root).resolve()
        self.write("list.csv", "repository,commit,quick,solution,production\n")
        self.write("ratings.csv", "repository,rule,location,component,rating,reason\n")

    def write(self, name, text):
        """Writes a file, and returns its path."""
        path = self.root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path

    def read_scans(self):
        """Returns the scans that the fake builds have run, each as "build repository"."""
        return (self.root / "scans.log").read_text().splitlines()

    def add_repository(self, name, quick=False):
        """Lists the repository acme/NAME at a commit that has two single instances. Its next commit has none."""
        manifest = self.write(f"clones/acme/{name}/app.yaml", MANIFEST)
        commit = _commit(manifest.parent)
        manifest.write_text("")
        _commit(manifest.parent)
        self._append("list.csv", f"acme/{name},{commit},{'yes' if quick else ''},,yes")

    def add_restorable_repository(self, name):
        """Lists the repository acme/NAME, whose project references the package Acme.Client from a local feed."""
        feed = self.root / "feed"
        feed.mkdir()
        with zipfile.ZipFile(feed / "Acme.Client.1.0.0.nupkg", "w") as package:
            metadata = "<metadata><id>Acme.Client</id><version>1.0.0</version></metadata>"
            package.writestr("Acme.Client.nuspec", f"<package>{metadata}</package>")

        self.write(f"clones/acme/{name}/global.json", '{ "sdk": { "version": "1.0.100" } }')
        project = self.write(f"clones/acme/{name}/App.csproj", f"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup>
                <TargetFramework>net11.0</TargetFramework>
                <RestoreSources>{feed}</RestoreSources>
              </PropertyGroup>
              <ItemGroup><PackageReference Include="Acme.Client" Version="1.0.0" /></ItemGroup>
            </Project>""")
        self._append("list.csv", f"acme/{name},{_commit(project.parent)},,App.csproj,")

    def add_ratings(self, *rows):
        for row in rows:
            self._append("ratings.csv", row)

    def write_build(self, name, commands):
        """Writes an executable whose scan runs shell commands, in which $repository is the scanned one."""
        script = self.write(name, f"""#!/bin/sh
            [ "$1" = rules ] && exec echo '{{ "rules": [{{ "id": "SPOF1" }}, {{ "id": "SPOF9" }}] }}'
            repository=$(basename "$PWD")
            echo "{name} $repository" >> '{self.root / "scans.log"}'
            {commands}
            """)
        script.chmod(0o700)

    def run(self, *arguments):
        """Runs eng/ecosystem, and returns the completed process with its output as text."""
        options = ["--repos=clones", "--work=work", "--list=list.csv", "--ratings=ratings.csv", "--jobs=1"]
        command = [sys.executable, PROJECT / "eng" / "ecosystem", *options, *arguments]
        return subprocess.run(command, cwd=self.root, capture_output=True, text=True, timeout=300, check=False)

    def _append(self, name, row):
        with open(self.root / name, "a") as file:
            print(row, file=file)


def _commit(folder):
    _run_git(folder, "init", "--quiet")
    _run_git(folder, "add", "--all")
    _run_git(folder, "commit", "--quiet", "--message=change")
    return _run_git(folder, "rev-parse", "HEAD")


def _run_git(folder, *arguments):
    settings = ["-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"]
    return subprocess.check_output(["git", *settings, *arguments], cwd=folder, text=True).strip()
