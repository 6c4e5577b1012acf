using System.Runtime.CompilerServices;
using Spof.Tool.Scanning;

namespace Spof.Tool.Tests;

/// <summary>Disables the cache, so that tests do not see results of earlier scans or write to the user's folders.</summary>
internal static class NoCache
{
    [ModuleInitializer]
    internal static void TurnOff() => Environment.SetEnvironmentVariable(CacheLocation.EnvironmentVariableName, "off");
}
