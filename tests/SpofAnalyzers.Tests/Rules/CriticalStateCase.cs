using Xunit.Sdk;

namespace SpofAnalyzers.Tests.Rules;

/// <summary>Represents one example from the definition of critical state.</summary>
/// <param name="Number">The number in the list.</param>
/// <param name="Title">A description of the example.</param>
/// <param name="Expected">"SPOF4001 warning" or "SPOF4001 info" if the marked member is reported. If SPOF4001 reports nothing: "SPOF4002:
/// …" or another rule that covers the example, "known miss: …", or "benign: …".</param>
/// <param name="Source">A complete program.</param>
public sealed record CriticalStateCase(string Number, string Title, string Expected, string Source) : IXunitSerializable
{
    public CriticalStateCase()
        : this("", "", "", "") { }

    public string Number { get; private set; } = Number;

    public string Title { get; private set; } = Title;

    public string Expected { get; private set; } = Expected;

    public string Source { get; private set; } = Source;

    public void Deserialize(IXunitSerializationInfo info)
    {
        Number = info.GetValue<string>(nameof(Number))!;
        Title = info.GetValue<string>(nameof(Title))!;
        Expected = info.GetValue<string>(nameof(Expected))!;
        Source = info.GetValue<string>(nameof(Source))!;
    }

    public void Serialize(IXunitSerializationInfo info)
    {
        info.AddValue(nameof(Number), Number);
        info.AddValue(nameof(Title), Title);
        info.AddValue(nameof(Expected), Expected);
        info.AddValue(nameof(Source), Source);
    }

    public override string ToString() => $"{Number} {Title} → {Expected}";
}
