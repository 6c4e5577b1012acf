using Spof.Code.EntryPoints;
using Spof.Model;
using SpofAnalyzers.Flow;

namespace Spof.Code.Tests.Entries;

/// <summary>
/// Tests that the analyzers and the model use the same enum members in the same order, because values are converted by position.
/// </summary>
public sealed class WordsTests
{
    [Fact]
    public void Entry_kinds_and_dependency_strengths_match_between_the_analyzers_and_the_model()
    {
        Assert.Equal(Enum.GetNames<EntryKind>(), Enum.GetNames<EntryCategory>());
        Assert.Equal(Enum.GetNames<DependencyImpact>(), Enum.GetNames<CallDependencyStrength>());
    }
}
