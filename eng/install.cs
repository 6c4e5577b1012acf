#:property PublishAot=false

// Builds the analyzer package and a tool package for this machine, adds their folder to the user's NuGet sources, and installs spof.
//
//   dotnet eng/install.cs              precompiled (ReadyToRun); needs only the SDK
//   dotnet eng/install.cs --native     Native AOT; also needs a C compiler

using System.Diagnostics;

const string Tool = "SpofAnalyzers.Tool";

if (args is not ([] or ["--native"]))
{
    Console.Error.WriteLine("Usage: dotnet eng/install.cs [--native]");
    return 2;
}

var root = Path.GetDirectoryName((string)AppContext.GetData("EntryPointFileDirectoryPath")!)!;
var packages = Path.Join(root, "artifacts", "packages");
if (!Pack("SpofAnalyzers.Package") || !Pack("Spof.Tool", args is ["--native"] ? ["-p:Native=true"] : []))
{
    return 1;
}

// The SDK would keep an installed tool of the same version, and refuses to add a source twice.
RunQuietly("tool", "uninstall", "--global", Tool);
var hasSource =
    RunQuietly("nuget", "update", "source", "spof", "--source", packages)
    || Run("nuget", "add", "source", packages, "--name", "spof");
return hasSource && Run("tool", "install", "--global", Tool, "--source", packages) ? 0 : 1;

bool Pack(string project, params string[] options) =>
    Run(["pack", Path.Join(root, "src", project), "--configuration", "Quick", "--output", packages, .. options]);

static bool Run(params string[] arguments) => Process.Run("dotnet", arguments).ExitCode == 0;

static bool RunQuietly(params string[] arguments) => Process.RunAndCaptureText("dotnet", arguments).ExitStatus.ExitCode == 0;
