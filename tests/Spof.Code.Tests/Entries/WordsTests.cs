using Spof.Model;
using SpofAnalyzers.EntryPoints;
using SpofAnalyzers.Flow;

namespace Spof.Code.Tests.Entries;

/// <summary>The analyzers and the model call the same thing by the same word: one is taken for the other by its place.</summary>
public sealed class WordsTests
{
    [Fact]
    public void Kinds_of_entries_and_levels_of_needs_agree()
    {
        Assert.Equal(Enum.GetNames<EntryKind>(), Enum.GetNames<EntryCategory>());
        Assert.Equal(Enum.GetNames<NeedLevel>(), Enum.GetNames<Need>());
    }
}
