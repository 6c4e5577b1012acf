"""Installs the Windows runtime of .NET in a Wine prefix, and runs programs on it."""
import hashlib
import os
import shutil
import subprocess
from pathlib import Path

# An application host contains this text where the name of its assembly belongs.
ASSEMBLY_PLACEHOLDER = hashlib.sha256(b"foobar").hexdigest().encode()


class Wine:
    def __init__(self, prefix, properties):
        """Takes the folder of the prefix, and the MSBuild properties of downloads.proj."""
        self.prefix = prefix
        self.packages = Path(properties["NuGetPackageRoot"])
        self.version = properties["BundledNETCoreAppPackageVersion"]
        self.sdk_root = Path(properties["NetCoreRoot"])
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith("DOTNET_ROOT")}
        self.environment.update(
            WINEPREFIX=str(prefix),
            WINEDEBUG="-all,err+virtual",
            WINEDLLOVERRIDES="mshtml=",
            LC_ALL="C.UTF-8",
            NUGET_PACKAGES=f"Z:{self.packages}",
            DOTNET_EnableWriteXorExecute="0",
        )

    def install_runtime(self):
        """Creates an installation with the runtimes and the targeting packs, but without an SDK."""
        self.run(["wineboot", "--init"], check=True, capture_output=True)
        self.run(["winecfg", "-v", "win10"], check=True, capture_output=True)
        root = self.prefix / "drive_c" / "Program Files" / "dotnet"
        for framework in ("Microsoft.NETCore.App", "Microsoft.AspNetCore.App"):
            files = self.get_package_folder(f"{framework}.Runtime")
            for folder in [*files.glob("lib/*"), files / "native"]:
                shutil.copytree(folder, root / "shared" / framework / self.version, dirs_exist_ok=True)
        resolver = root / "host" / "fxr" / self.version
        resolver.mkdir(parents=True, exist_ok=True)
        shutil.copy(root / "shared" / "Microsoft.NETCore.App" / self.version / "hostfxr.dll", resolver)
        shutil.copytree(self.sdk_root / "packs", root / "packs", dirs_exist_ok=True)

    def create_executable(self, assembly):
        """Writes the Windows application host of a built program, as the SDK would, and returns its path."""
        template = (self.get_package_folder("Microsoft.NETCore.App.Host") / "native" / "apphost.exe").read_bytes()
        name = assembly.name.encode().ljust(len(ASSEMBLY_PLACEHOLDER), b"\0")
        executable = assembly.with_suffix(".exe")
        executable.write_bytes(template.replace(ASSEMBLY_PLACEHOLDER, name))
        return executable

    def get_package_folder(self, name):
        return self.packages / f"{name.lower()}.win-x64" / self.version / "runtimes" / "win-x64"

    def run(self, command, **options):
        return subprocess.run(["wine", *command], env=self.environment, stdin=subprocess.DEVNULL, **options)
