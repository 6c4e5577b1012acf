using System.Globalization;

namespace Spof.Shared;

/// <summary>
/// Reads the properties of one JSON object by name. A value of the wrong shape is recorded as an error with its position, and
/// is then treated as absent.
/// </summary>
internal sealed class JsonFields
{
    private readonly List<JsonError> _errors;
    private readonly List<string> _requestedNames = [];

    private JsonFields(JsonValue value, List<JsonError> errors)
    {
        Value = value;
        _errors = errors;
    }

    /// <summary>The object that is read.</summary>
    public JsonValue Value { get; }

    /// <summary>Reads an object, and reports each property that <paramref name="read"/> does not request.</summary>
    /// <param name="value">The value that must be an object.</param>
    /// <param name="description">Names the value in an error message, such as "a library".</param>
    /// <param name="errors">Receives the errors.</param>
    /// <param name="read">Converts the properties.</param>
    /// <returns>The result, or null if the object or anything in it has an error.</returns>
    public static T? Read<T>(JsonValue value, string description, List<JsonError> errors, Func<JsonFields, T> read)
        where T : class
    {
        if (value.Kind != JsonKind.Object)
        {
            errors.Add(new JsonError(description + " must be an object", value.Position));
            return null;
        }

        var errorCount = errors.Count;
        var fields = new JsonFields(value, errors);
        var result = read(fields);
        fields.ReportUnknownProperties();
        return errors.Count == errorCount ? result : null;
    }

    /// <summary>Returns the value of a property, or null if it is absent.</summary>
    public JsonValue? Get(string name)
    {
        _requestedNames.Add(name);
        var members = Value.Members;
        for (var i = 0; i < members.Count; i++)
        {
            if (members[i].Name == name)
            {
                return members[i].Value;
            }
        }

        return null;
    }

    /// <summary>Returns the items of an array property. A single value counts as an array with one item.</summary>
    public IReadOnlyList<JsonValue> GetItems(string name) =>
        Get(name) switch
        {
            null => [],
            { Kind: JsonKind.Array } array => array.Items,
            var single => [single],
        };

    /// <summary>Returns the members of a property that holds an object with arbitrary keys.</summary>
    public IReadOnlyList<JsonMember> GetMembers(string name)
    {
        var value = Get(name);
        if (value is { Kind: not JsonKind.Object })
        {
            ReportError($"'{name}' must be an object", value);
        }

        return value?.Members ?? [];
    }

    /// <summary>Returns a non-empty string, or null if the property is absent.</summary>
    public string? GetString(string name) => Get(name) is { } value ? ReadString(value, name) : null;

    /// <summary>Returns a non-empty string. An absent property is an error, and the result is then empty.</summary>
    public string GetRequiredString(string name)
    {
        Require(name);
        return GetString(name) ?? "";
    }

    /// <summary>Returns the non-empty strings of a property that holds one string or an array of strings.</summary>
    public string[] GetStrings(string name)
    {
        var strings = new List<string>();
        foreach (var item in GetItems(name))
        {
            if (ReadString(item, name) is { } text)
            {
                strings.Add(text);
            }
        }

        return [.. strings];
    }

    /// <summary>Like <see cref="GetStrings"/>, but an absent property or an empty array is an error.</summary>
    public string[] GetRequiredStrings(string name)
    {
        Require(name);
        if (Get(name) is { Kind: JsonKind.Array, Items.Count: 0 } empty)
        {
            ReportError($"'{name}' must not be empty", empty);
        }

        return GetStrings(name);
    }

    /// <summary>
    /// Returns the index of the property's value in <paramref name="choices"/>, or null if the property is absent.
    /// </summary>
    public int? GetChoiceIndex(string name, params string[] choices)
    {
        if (GetString(name) is not { } text)
        {
            return null;
        }

        var index = Array.IndexOf(choices, text);
        if (index < 0)
        {
            ReportError($"'{name}' must be one of: {string.Join(", ", choices)}", Get(name));
            return null;
        }

        return index;
    }

    /// <summary>Returns a Boolean property. An absent property is false.</summary>
    public bool GetBoolean(string name)
    {
        var value = Get(name);
        if (value is { Kind: not (JsonKind.True or JsonKind.False) })
        {
            ReportError($"'{name}' must be true or false", value);
        }

        return value?.Kind == JsonKind.True;
    }

    /// <summary>Returns an integer that is zero or greater, or null if the property is absent.</summary>
    public int? GetNonNegativeInteger(string name)
    {
        if (Get(name) is not { } value)
        {
            return null;
        }

        if (
            value.Kind == JsonKind.Number
            && int.TryParse(value.Text, NumberStyles.None, CultureInfo.InvariantCulture, out var count)
        )
        {
            return count;
        }

        ReportError($"'{name}' must be an integer that is zero or greater", value);
        return null;
    }

    /// <summary>Reads a property that holds an object. Returns null if it is absent or has an error.</summary>
    public T? GetObject<T>(string name, Func<JsonFields, T> read)
        where T : class => Get(name) is { } value ? ReadObject(value, name, read) : null;

    /// <summary>Reads a property that holds one object or an array of objects. Objects with an error are left out.</summary>
    public T[] GetObjects<T>(string name, Func<JsonFields, T> read)
        where T : class
    {
        var results = new List<T>();
        foreach (var item in GetItems(name))
        {
            if (ReadObject(item, name, read) is { } result)
            {
                results.Add(result);
            }
        }

        return [.. results];
    }

    /// <summary>Reads an object inside the property <paramref name="name"/>. Returns null if it has an error.</summary>
    public T? ReadObject<T>(JsonValue value, string name, Func<JsonFields, T> read)
        where T : class => Read(value, $"a value of '{name}'", _errors, read);

    /// <summary>Reports an error if the property is absent.</summary>
    public void Require(string name)
    {
        if (Get(name) is null)
        {
            ReportError($"'{name}' is required");
        }
    }

    /// <summary>Records an error at a value, or at the start of this object.</summary>
    public void ReportError(string reason, JsonValue? invalidValue = null) =>
        _errors.Add(new JsonError(reason, (invalidValue ?? Value).Position));

    private string? ReadString(JsonValue value, string name)
    {
        if (value.Kind == JsonKind.String && value.Text.Trim() is { Length: > 0 } text)
        {
            return text;
        }

        ReportError($"a value of '{name}' must be a non-empty string", value);
        return null;
    }

    private void ReportUnknownProperties()
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var member in Value.Members)
        {
            if (!_requestedNames.Contains(member.Name))
            {
                _errors.Add(new JsonError($"'{member.Name}' is not a known property", member.Position));
            }
            else if (!seen.Add(member.Name))
            {
                _errors.Add(new JsonError($"'{member.Name}' is set more than once", member.Position));
            }
        }
    }
}
