using System.Collections;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Spof.Tool.Tests.StoredFiles;

/// <summary>Describes the JSON that a serializer writes for a type. The names of C# types do not affect the description.</summary>
internal sealed class JsonShape
{
    private readonly JsonSerializerOptions _options;
    private readonly Dictionary<Type, string> _firstPaths = [];

    private JsonShape(JsonSerializerOptions options) => _options = options;

    /// <summary>Returns a line for each member, such as <c>$.findings[].ruleId!: String</c>. "!" is required, and "?" nullable.</summary>
    public static IEnumerable<string> Describe(Type type, JsonSerializerOptions options) =>
        new JsonShape(options).Describe(type, "$", "");

    private static bool IsWritten(JsonPropertyInfo member) =>
        member.Get is not null
        && (member.Set is not null || member.AssociatedParameter is not null || member.PropertyType.IsInterface);

    private List<string> Describe(Type declaredType, string path, string marks)
    {
        var type = Nullable.GetUnderlyingType(declaredType) ?? declaredType;
        if (type != typeof(string) && type.IsAssignableTo(typeof(IEnumerable)))
        {
            var arguments = type.IsArray ? [type.GetElementType()!] : type.GetGenericArguments();
            return Describe(arguments[^1], path + (arguments.Length == 1 ? "[]" : "{}"), marks);
        }

        var contract = _options.GetTypeInfo(type);
        if (!type.IsEnum && contract.Kind != JsonTypeInfoKind.Object)
        {
            return [$"{path}{marks}: {type.Name}"];
        }

        if (!_firstPaths.TryAdd(type, path))
        {
            return [$"{path}{marks}: like {_firstPaths[type]}"];
        }

        if (type.IsEnum)
        {
            var values = Enum.GetValues(type).Cast<object>().Select(value => JsonSerializer.Serialize(value, contract));
            return [$"{path}{marks}: {string.Join(' ', values)}"];
        }

        var members = contract.Properties.Where(IsWritten).OrderBy(member => member.Name, StringComparer.Ordinal);
        return
        [
            $"{path}{marks}: object",
            .. members.SelectMany(member => Describe(member.PropertyType, $"{path}.{member.Name}", GetMarks(member))),
        ];

        static string GetMarks(JsonPropertyInfo member) => (member.IsRequired ? "!" : "") + (member.IsGetNullable ? "?" : "");
    }
}
