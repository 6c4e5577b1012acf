using Spof.Fuzzer;
using Spof.Model;

namespace Spof.Tool.Tests.Scanning;

/// <summary>Runs the fuzzer briefly. eng/README.md describes the long run.</summary>
public sealed class FuzzTests
{
    private const int Seed = 1;
    private static readonly int Inputs = RandomCases.GetCount(10);

    public static TheoryData<string> Readers => [.. FuzzedReader.All.Select(reader => reader.Name)];

    [Theory]
    [MemberData(nameof(Readers))]
    public async Task Mutated_inputs_cause_no_internal_error_and_some_yield_components(string name)
    {
        using var run = new FuzzRun(FuzzedReader.All.Single(reader => reader.Name == name), Seed);
        await run.LoadSeedsAsync([]);

        for (var index = 0; index < Inputs; index++)
        {
            var failure = await run.RunInputAsync(index, TestContext.Current.CancellationToken);
            Assert.True(failure is null, $"--reader {name} --seed {Seed} --first {index} --count 1: {failure?.Exception}");
        }

        Assert.NotEqual(0, run.Productive);
    }

    [Fact]
    public async Task An_exception_is_a_failure_whose_input_depends_only_on_reader_seed_and_index()
    {
        var faulty = FuzzedReader.All[0] with { Run = (_, _, _) => throw new FormatException() };

        Assert.Equal(await RunAsync(Seed, 7), await RunAsync(Seed, 7));
        Assert.NotEqual(await RunAsync(Seed, 7), await RunAsync(Seed, 8));
        Assert.NotEqual(await RunAsync(Seed, 7), await RunAsync(Seed + 1, 7));

        async Task<byte[]> RunAsync(int seed, int index)
        {
            using var run = new FuzzRun(faulty, seed);
            await run.LoadSeedsAsync([]);
            var failure = await run.RunInputAsync(index, TestContext.Current.CancellationToken);
            return [.. failure!.Files.Values.SelectMany(content => content)];
        }
    }

    [Fact]
    public void A_gap_is_a_failure_only_if_it_is_an_internal_error()
    {
        var gap = InternalErrors.ToGap(new FormatException(), new("a.yaml", 1), "reading");
        var system = new SystemModel
        {
            Name = "shop",
            Environment = "Production",
            Gaps = [gap],
        };

        Assert.Throws<InternalErrorGapException>(() => Pipeline.ThrowOnInternalError(system));
        Pipeline.ThrowOnInternalError(system with { Gaps = [gap with { IsInternalError = false }] });
    }
}
