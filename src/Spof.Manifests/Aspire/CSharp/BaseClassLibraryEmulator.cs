using System.Text.RegularExpressions;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire.CSharp;

/// <summary>
/// Emulates the .NET APIs that programs use to compute names, numbers and conditions. Unsupported calls return null.
/// </summary>
internal sealed partial class BaseClassLibraryEmulator(CSharpInterpreter interpreter, ILibraryEmulator library)
{
    private readonly CollectionEmulator _collections = new(interpreter);

    /// <summary>Writes the <c>out</c> argument of a <c>Try…</c> method and returns whether there was a value.</summary>
    public static Value CompleteTryCall(InterpretedCall call, Value value)
    {
        (call.ArgumentValues.LastOrDefault()?.Data as ByRefArgument)?.Write(value);
        return value.IsOpaque ? value : !value.IsNull;
    }

    /// <summary>Parses a string as an enum member, integer or Boolean. Any other value is returned unchanged.</summary>
    public static Value ParseScalar(Value text, InterpretedType? type = null)
    {
        if (type?.FindEnumMember(text.Text) is { } member)
        {
            return text with { Data = member };
        }

        if (long.TryParse(text.Text, out var number))
        {
            return text with { Data = number };
        }

        return text with
        {
            Data = bool.TryParse(text.Text, out var flag) ? flag : text.Data,
        };
    }

    public Value? CreateObject(string type, InterpretedCall call) =>
        type switch
        {
            "List" or "HashSet" or "Collection" or "BicepList" => _collections.CreateList(call[0].Items),
            "Uri" or "BicepValue" or "HostUrl" or "ConnectionStringReference" or "EndpointReference" => call[0],
            "StringBuilder" or "ReferenceExpressionBuilder" => CreateStringBuilder(),
            _ => null,
        };

    public Value? InvokeStatic(string type, InterpretedCall call) =>
        (type.ToLowerInvariant(), call.Name) switch
        {
            ("string", "IsNullOrEmpty" or "IsNullOrWhiteSpace") => interpreter.EvaluateEquality(
                library.ResolveUnsetSetting(call[0]).DefaultIfNull(""),
                ""
            ),
            ("string", "Equals") => Invoke(
                library.ResolveUnsetSetting(call[0]).DefaultIfNull(""),
                call with
                {
                    Arguments = [.. call.Arguments.Skip(1)],
                }
            ),
            ("string", "Concat") => interpreter.JoinAsText("", call.ArgumentValues),
            ("string", "Join") => interpreter.JoinAsText(
                interpreter.ConvertToText(call[0]).AsString,
                call[1].IsList ? call[1].Items : call.ArgumentValues.Skip(1)
            ),
            ("string", "Format") => FormatString(call),
            ("path", "Combine" or "Join") => interpreter.JoinAsText("/", call.ArgumentValues),
            ("path", "GetFullPath") or ("task" or "valuetask", "FromResult") => call[0],
            ("task", "Run") => interpreter.CallFunction(call.Callback),
            ("directory", "GetCurrentDirectory") => ".",
            ("int" or "long" or "bool" or "enum", "Parse") or ("convert", "ToInt32" or "ToBoolean") => ParseScalar(call[0]),
            ("int" or "long" or "bool" or "enum", "TryParse") => CompleteTryCall(
                call,
                ParseScalar(library.ResolveUnsetSetting(call[0]))
            ),
            ("math", "Max" or "Min") when (call[0].Data, call[1].Data) is (long a, long b) => a > b == (call.Name == "Max")
                ? call[0]
                : call[1],
            ("enumerable", "Range") when (call[0].Data, call[1].Data) is (long start, long count and >= 0 and <= int.MaxValue) =>
                _collections.CreateList(Enumerable.Range(0, (int)count).Select(i => (Value)(start + i))),
            ("enumerable" or "array", "Empty") or ("immutablearray" or "immutablelist" or "immutablehashset", "Create") =>
                _collections.CreateList(call.ArgumentValues),
            ("array" or "parallel", _) when call[0].IsList => Invoke(call[0], call),
            ("console" or "debug" or "argumentnullexception" or "argumentexception", _) => Value.Null,
            _ => null,
        };

    public Value? Invoke(Value receiver, InterpretedCall call) =>
        (receiver.Data, call.Name) switch
        {
            (_, "ToString") => interpreter.ConvertToText(receiver),
            (_, "ConfigureAwait" or "GetAwaiter" or "GetResult" or "Result")
            or (not InterpretedObject { DeclaredType: not null }, "Value") => receiver,
            (_, "HasValue") => interpreter.Evaluation.Negate(interpreter.EvaluateEquality(receiver, Value.Null)),
            (List<Value> list, _) => _collections.InvokeListMethod(list, call),
            (InterpretedObject { DeclaredType: null } map, _) => _collections.InvokeDictionaryMethod(map, call),
            (_, "GetValueOrDefault") => library.ResolveUnsetSetting(receiver).DefaultIfNull(call[0]),
            _ => receiver.Text is { } text ? InvokeStringMethod(receiver, text, call) : null,
        };

    /// <summary>Matches an escaped brace, or a format item with an alignment or a format specifier.</summary>
    [GeneratedRegex(@"\{(\{|\d+[,:])")]
    private static partial Regex GetUnsupportedFormatItemRegex();

    private Value? FormatString(InterpretedCall call)
    {
        var text = interpreter.ConvertToText(call[0]);
        if (GetUnsupportedFormatItemRegex().IsMatch(text.AsString))
        {
            return null;
        }

        foreach (var (index, argument) in call.ArgumentValues.Skip(1).Index())
        {
            text = Replace(text.AsString, $"{{{index}}}", argument);
        }

        return text;
    }

    private Value? InvokeStringMethod(Value receiver, string text, InterpretedCall call)
    {
        if (TransformString(text, call) is { } transformed)
        {
            return interpreter.Evaluation.Symbols.InferUnknownFromPlaceholders(transformed);
        }

        if (
            receiver.Unknown is null
            && library.ResolveUnsetSetting(call[0]) is { Unknown: null, Data: not StaticSymbolName } argument
        )
        {
            return InspectString(text, argument.Text ?? "", call);
        }

        return null;
    }

    /// <summary>
    /// Creates an object that emulates <c>StringBuilder</c>. Any call other than <c>Append…</c> returns the text.
    /// </summary>
    public Value CreateStringBuilder()
    {
        var (state, builder) = (new InterpretedObject(), Value.Null);
        return builder = InterpretedObject.FromCallHandler(call =>
            call.Name.StartsWith("Append", StringComparison.Ordinal) ? Append(call[0]) : state["text"]
        );

        Value Append(Value part)
        {
            interpreter.Branches.SetMember(state, "text", interpreter.JoinAsText("", state["text"], part));
            return builder;
        }
    }

    private Value Replace(string text, string oldText, Value replacement) =>
        interpreter.JoinAsText(
            "",
            interpreter.Evaluation.Replace(text, oldText, interpreter.ConvertToText(replacement).AsString)
        );

    /// <summary>Evaluates the string methods that preserve the placeholders of unknown values; returns null for others.</summary>
    private Value? TransformString(string text, InterpretedCall call)
    {
        interpreter.Evaluation.Budget.SpendOnText(text.Length);
        var trimChars = call.Arguments.Count == 0 ? [] : call.ArgumentValues.SelectMany(value => value.Text ?? "").ToArray();
        return call.Name switch
        {
            "ToLower" or "ToLowerInvariant" => text.ToLowerInvariant(),
            "ToUpper" or "ToUpperInvariant" => text.ToUpperInvariant(),
            "Trim" => text.Trim(trimChars),
            "TrimStart" => text.TrimStart(trimChars),
            "TrimEnd" => text.TrimEnd(trimChars),
            "Replace" when call[0] is { Unknown: null, Text: { } old } => Replace(text, old, call[1]),
            _ => null,
        };
    }

    private Value? InspectString(string text, string other, InterpretedCall call)
    {
        var comparison =
            (call[1].Data as StaticSymbolName)?.SimpleName.EndsWith("IgnoreCase", StringComparison.Ordinal) == true
                ? StringComparison.OrdinalIgnoreCase
                : StringComparison.Ordinal;
        return call.Name switch
        {
            "Length" => text.Length,
            "Equals" => text.Equals(other, comparison),
            "Contains" => text.Contains(other, comparison),
            "StartsWith" => text.StartsWith(other, comparison),
            "EndsWith" => text.EndsWith(other, comparison),
            "Split" => _collections.CreateList(
                text.Split(
                        other,
                        call[1].IsNull ? default : StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries
                    )
                    .Select(part => (Value)part)
            ),
            _ => null,
        };
    }
}
