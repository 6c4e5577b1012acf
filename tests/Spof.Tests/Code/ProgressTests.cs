using Spof.Code.Tests.Harness;

namespace Spof.Code.Tests;

public sealed class ProgressTests
{
    private sealed class ProgressRecorder : List<CodeProgress>, IProgress<CodeProgress>
    {
        public void Report(CodeProgress value) => Add(value);
    }

    [Theory]
    [InlineData("static int F(int n) => 1;", 2)]
    [InlineData("static int F(int n) => n;", 4)]
    public async Task Calls_share_a_context_unless_the_callee_reads_their_argument(string method, int contexts)
    {
        using var repository = new Repository()
            .AddFile("A/A.csproj", """<Project Sdk="Microsoft.NET.Sdk.Web" />""")
            .AddFile("A/Program.cs", $"F(1); F(2); F(3); {method}");
        var steps = new ProgressRecorder();

        await new CodeReader().ReadAsync(new() { RootPath = repository.Root }, steps, TestContext.Current.CancellationToken);

        Assert.Equal((2, contexts), (steps[^1].CallGraph!.Bodies, steps[^1].CallGraph!.Contexts));
    }

    [Fact]
    public void Progress_names_the_longest_running_project()
    {
        var steps = new ProgressRecorder();
        var progress = new ProjectProgressTracker(steps, 3);

        progress.Run("slow", () => progress.Run("later", () => progress.Run("quick", () => { })));

        Assert.Equal([new(1, 3, "quick", "slow"), new(2, 3, "later", "slow"), new(3, 3, "slow", null)], steps);
    }

    [Fact]
    public async Task Each_project_is_reported_once_even_without_facts()
    {
        using var repository = new Repository()
            .AddFile("A/A.csproj", """<Project Sdk="Microsoft.NET.Sdk" />""")
            .AddFile("B/B.csproj", """<Project Sdk="MSTest.Sdk/3.8.0" />""");
        var steps = new ProgressRecorder();

        await new CodeReader().ReadAsync(
            new CodeReaderOptions { RootPath = repository.Root },
            steps,
            TestContext.Current.CancellationToken
        );

        Assert.Equal(["A/A.csproj", "B/B.csproj"], steps.Select(s => s.Project).Order(StringComparer.Ordinal));
        Assert.Equal([(1, 2), (2, 2)], steps.Select(s => (s.Done, s.Total)));
    }
}
