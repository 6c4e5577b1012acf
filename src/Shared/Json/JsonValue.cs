namespace Spof.Shared;

internal enum JsonKind
{
    Object,
    Array,
    String,
    Number,
    True,
    False,
    Null,
}

/// <summary>Represents a position in a text.</summary>
/// <param name="Offset">The zero-based character offset.</param>
/// <param name="Line">The one-based line number.</param>
/// <param name="Column">The one-based column number.</param>
internal readonly record struct TextPosition(int Offset, int Line, int Column);

/// <summary>Represents a JSON value and its position in the source text.</summary>
/// <param name="Kind">The JSON type of the value.</param>
/// <param name="Position">The position of the value's first character.</param>
internal sealed record JsonValue(JsonKind Kind, TextPosition Position)
{
    /// <summary>The decoded string, or the source text of a number, Boolean or null. Empty for objects and arrays.</summary>
    public string Text { get; init; } = "";

    /// <summary>The length of the value in the source text.</summary>
    public int Length { get; init; }

    public IReadOnlyList<JsonMember> Members { get; init; } = [];

    public IReadOnlyList<JsonValue> Items { get; init; } = [];

    /// <summary>Gets the value of the last property with the given case-sensitive name, or null if there is none.</summary>
    public JsonValue? this[string name] => Members.LastOrDefault(m => m.Name == name)?.Value;
}

/// <summary>Represents a property of a JSON object.</summary>
/// <param name="Name">The decoded property name.</param>
/// <param name="Position">The position of the name's opening quote.</param>
/// <param name="Value">The property value.</param>
internal sealed record JsonMember(string Name, TextPosition Position, JsonValue Value);

/// <summary>Describes a syntax or validation error in a JSON document.</summary>
/// <param name="Reason">A one-sentence description of the error.</param>
/// <param name="Position">The position of the error.</param>
internal sealed record JsonError(string Reason, TextPosition Position);

/// <summary>The result of parsing JSON. Exactly one of the root value and the error is set.</summary>
internal readonly record struct JsonParseResult(JsonValue? Root, JsonError? Error);
