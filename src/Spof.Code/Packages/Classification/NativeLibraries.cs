using System.Text;
using Spof.Shared;

namespace Spof.Code.Packages;

/// <summary>Determines whether a native library can open connections, from the names that its file imports.</summary>
internal sealed class NativeLibraries(PackageSet packages)
{
    private const long MaxBytes = 64 * 1024 * 1024;

    /// <summary>The libraries of operating systems that managed code uses for memory, files, graphics and cryptography.</summary>
    private static readonly HashSet<string> SystemLibraries = new(StringComparer.OrdinalIgnoreCase)
    {
        "advapi32",
        "bcrypt",
        "crypt32",
        "gdi32",
        "gdiplus",
        "kernel32",
        "libc",
        "libdl",
        "libSystem",
        "msvcrt",
        "ncrypt",
        "ntdll",
        "ole32",
        "oleaut32",
        "shell32",
        "user32",
    };

    private static readonly string[] NetworkImports = ["getaddrinfo", "gethostbyname", "libcurl", "WS2_32", "ws2_32", "WINHTTP"];
    private static readonly string[] Runtimes = ["linux-x64", "win-x64"];

    private readonly Dictionary<string, bool> _mayConnectByName = [];

    /// <summary>Returns true if a library imports network functions, or if its file is not in a package.</summary>
    public bool MayConnect(string import) =>
        _mayConnectByName.GetOrAdd(GetName(import), name =>
            !SystemLibraries.Contains(name) && (FindFiles(name).FirstOrDefault() is not { } path || ImportsNetworkFunction(path))
        );

    private static string GetName(string path) =>
        Path.GetFileName(path).Split([".dll", ".so", ".dylib"], StringSplitOptions.None)[0];

    private static bool ImportsNetworkFunction(string path)
    {
        using var stream = RegularFile.OpenRead(path);
        if (stream.Length > MaxBytes)
        {
            return true;
        }

        var content = new byte[stream.Length];
        stream.ReadExactly(content);
        return NetworkImports.Any(name => content.AsSpan().IndexOf(Encoding.ASCII.GetBytes(name)) >= 0);
    }

    private IEnumerable<string> FindFiles(string name) =>
        from runtime in Runtimes
        from package in packages.Folders
        let folder = Path.Join(package.Path, "runtimes", runtime, "native")
        where Directory.Exists(folder)
        from path in Directory.GetFiles(folder).Order(StringComparer.Ordinal)
        where (GetName(path) == name || GetName(path) == "lib" + name) && new ScanRoot(package.Path).Contains(path)
        select path;
}
