using Spof.Manifests.Values;
using Tomlyn;
using Tomlyn.Model;
using Tomlyn.Serialization;

namespace Spof.Manifests.Templates;

/// <summary>Parses TOML for <c>fromToml</c>. Dates become strings.</summary>
internal static class TomlReader
{
    /// <summary>Parses a TOML document. Returns null if the text is not valid TOML, or is nested too deeply.</summary>
    public static Value? Read(Value text) =>
        TomlSerializer.TryDeserialize<TomlTable>(text.AsText(), TomlTableContext.Default, out var table)
            ? Convert(table, text).WithUnknownReason(text.Unknown)
            : null;

    private static Value Convert(object? node, Value source) =>
        node switch
        {
            TomlTable table => Value.CreateMap([.. table.Select(entry => (entry.Key, Convert(entry.Value, source)))]),
            IEnumerable<object?> items => Value.CreateList(items.Select(item => Convert(item, source))),
            TomlDateTime date => Convert(date.ToString(), source),
            _ => new(node, source.At) { Unknown = source.Unknown },
        };
}

[TomlSerializable(typeof(TomlTable))]
internal sealed partial class TomlTableContext : TomlSerializerContext;
