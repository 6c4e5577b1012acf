using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests;

/// <summary>
/// The collection of the tests that need their own working directory or environment variables. They run while no other test does,
/// so that they can run spof in the test process. A new process needs seconds of JIT compilation for each scan.
/// </summary>
[CollectionDefinition(nameof(ProcessState), DisableParallelization = true)]
public sealed class ProcessState
{
    /// <summary>Runs spof in the test process, and then restores the state of the process.</summary>
    /// <param name="arguments">The arguments for spof.</param>
    /// <param name="environment">Variables to add to those of the test.</param>
    /// <param name="workingDirectory">The working directory of the command, or null for that of the test.</param>
    internal static async Task<(int Code, string Out, string Error)> RunSpofAsync(
        string[] arguments,
        Dictionary<string, string>? environment = null,
        string? workingDirectory = null
    )
    {
        Assert.True(
            TestContext.Current.TestCollection?.TestCollectionClassName == typeof(ProcessState).FullName,
            "The test class needs [Collection(nameof(ProcessState))]."
        );
        environment ??= [];
        var previousDirectory = Environment.CurrentDirectory;
        var previousEnvironment = environment.Keys.ToDictionary(name => name, Environment.GetEnvironmentVariable);
        try
        {
            Environment.CurrentDirectory = workingDirectory ?? previousDirectory;
            foreach (var (name, value) in environment)
            {
                Environment.SetEnvironmentVariable(name, value);
            }

            return await ShopFixture.RunAsync(arguments);
        }
        finally
        {
            Environment.CurrentDirectory = previousDirectory;
            foreach (var (name, value) in previousEnvironment)
            {
                Environment.SetEnvironmentVariable(name, value);
            }
        }
    }
}
