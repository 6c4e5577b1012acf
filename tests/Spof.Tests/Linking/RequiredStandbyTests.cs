using Spof.Model;
using static Spof.Linking.Tests.TestModels;

namespace Spof.Linking.Tests;

/// <summary>Tests a primary whose synchronous standbys are a separate workload.</summary>
public sealed class RequiredStandbyTests
{
    [Theory]
    [InlineData(1, 1, true)]
    [InlineData(2, 2, true)]
    [InlineData(2, 1, false)]
    [InlineData(1, 0, false)]
    public void Writes_depend_on_the_standbys_if_none_is_spare(int standbys, int required, bool isRequired)
    {
        var (primary, standby) = (CreateWorkload("primary"), CreateWorkload("standby", standbys));
        var replication = new ReplicationDeclaration
        {
            Style = ReplicationStyle.PrimaryReplica,
            Members = [primary.Id, standby.Id],
        };

        var target = Link(
            CreateCluster([
                primary with
                {
                    Replication = replication with { SynchronousStandbys = required },
                },
                standby with
                {
                    Replication = replication,
                },
            ])
        );

        Assert.Equal(isRequired, target.GetDependenciesFrom(primary.Id).Any(d => d.Access == AccessModes.Write));
    }
}
