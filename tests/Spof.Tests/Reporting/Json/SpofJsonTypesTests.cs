using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Spof.Model;
using Spof.Model.Json;

namespace Spof.Reporting.Tests.Json;

/// <summary>Verifies the types that the Native AOT tool can serialize, because it cannot use reflection at run time.</summary>
public sealed class SpofJsonTypesTests
{
    private static IEnumerable<Type> Types { get; } =
        typeof(SpofJsonTypes)
            .GetProperties()
            .Select(p => p.PropertyType)
            .Where(t => t.IsGenericType && t.GetGenericTypeDefinition() == typeof(JsonTypeInfo<>))
            .Select(t => t.GetGenericArguments()[0]);

    [Fact]
    public void Every_type_of_a_result_can_be_written() =>
        Assert.All(Types, type => Assert.NotNull(SpofJson.IndentedOptions.GetTypeInfo(type).Converter));

    [Fact]
    public void Every_enumeration_is_written_by_name() =>
        Assert.All(Types.Where(t => t.IsEnum), type =>
            Assert.StartsWith(
                "\"",
                JsonSerializer.Serialize(Enum.GetValues(type).GetValue(0), type, SpofJson.IndentedOptions),
                StringComparison.Ordinal
            )
        );

    [Fact]
    public void A_member_missing_from_an_older_document_keeps_its_default_value()
    {
        var gap = JsonSerializer.Deserialize<Gap>(
            """{ "at": { "path": "a.yml", "line": 1 }, "reason": "r" }""",
            SpofJson.IndentedOptions
        );

        Assert.Equal((GapKind.Unread, 1), (gap!.Kind, gap.Files));
    }
}
