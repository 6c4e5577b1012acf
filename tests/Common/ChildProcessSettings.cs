using System.Runtime.CompilerServices;

namespace Spof.Testing;

/// <summary>Configures the .NET processes that tests start. They end too soon to benefit from recompiling their methods.</summary>
internal static class ChildProcessSettings
{
    [ModuleInitializer]
    internal static void Apply()
    {
        Environment.SetEnvironmentVariable("DOTNET_TieredPGO", "0");
        Environment.SetEnvironmentVariable("DOTNET_TC_CallCountThreshold", "400");

        // Write protection of JIT-compiled code costs system time in each process.
        Environment.SetEnvironmentVariable("DOTNET_EnableWriteXorExecute", "0");
    }
}
