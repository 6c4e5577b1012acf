using Spof.Tool.Fleets;

namespace Spof.Tool.Tests.Fleets;

/// <summary>Verifies that independent workers scan each repository exactly once.</summary>
public sealed class ShardTests
{
    private static Shard Parse(string text, string variables, int? count) =>
        Shard.Parse(text, count, name => variables.Split(' ').Select(v => v.Split('=')).FirstOrDefault(v => v[0] == name)?[1]);

    [Theory]
    [InlineData("2/8", "CI_NODE_INDEX=1 CI_NODE_TOTAL=3", null, 2, 8)]
    [InlineData("auto", "SLURM_ARRAY_TASK_ID=0 SLURM_ARRAY_TASK_MIN=0 SLURM_ARRAY_TASK_COUNT=4", null, 1, 4)]
    [InlineData("auto", "SLURM_ARRAY_TASK_ID=13 SLURM_ARRAY_TASK_MIN=10 SLURM_ARRAY_TASK_COUNT=4", null, 4, 4)]
    [InlineData("auto", "CI_NODE_INDEX=3 CI_NODE_TOTAL=3", null, 3, 3)]
    [InlineData("auto", "SYSTEM_JOBPOSITIONINPHASE=2 SYSTEM_TOTALJOBSINPHASE=5", null, 2, 5)]
    [InlineData("auto", "JOB_COMPLETION_INDEX=0", 6, 1, 6)]
    [InlineData("auto", "AWS_BATCH_JOB_ARRAY_INDEX=5", 6, 6, 6)]
    public void The_shard_index_is_read_from_the_variables_of_each_scheduler(
        string text,
        string variables,
        int? count,
        int number,
        int of
    ) => Assert.Equal(new(number, of), Parse(text, variables, count));

    [Theory]
    [InlineData("auto", "", 4)]
    [InlineData("auto", "CI_NODE_TOTAL=1", null)]
    [InlineData("auto", "JOB_COMPLETION_INDEX=0", null)]
    [InlineData("auto", "JOB_COMPLETION_INDEX=6", 6)]
    [InlineData("auto", "SLURM_ARRAY_TASK_ID=8 SLURM_ARRAY_TASK_MIN=0 SLURM_ARRAY_TASK_COUNT=3", null)]
    [InlineData("0/4", "", null)]
    [InlineData("5/4", "", null)]
    [InlineData("2", "", 4)]
    public void An_ambiguous_shard_is_rejected(string text, string variables, int? count) =>
        Assert.Throws<UserError>(() => Parse(text, variables, count));

    [Fact]
    public void Shards_cover_each_repository_once_and_are_balanced_regardless_of_list_order()
    {
        var random = new Random(1);
        var all = Enumerable
            .Range(0, 200)
            .Select(i => new ListedRepository($"r{i}", "", random.Next(1, 4) == 1 ? random.Next(1, 1000) : 1))
            .ToArray();

        var parts = Enumerable
            .Range(1, 7)
            .Select(number => new Shard(number, 7).SelectRepositories(all.Shuffle()).ToArray())
            .ToArray();

        Assert.Equal(all.Select(r => r.Name).Order(), parts.SelectMany(p => p).Select(r => r.Name).Order());
        Assert.InRange(parts.Max(p => p.Sum(r => r.Size)), 0, all.Sum(r => r.Size) / 7 * 1.02);
    }
}
