using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire.CSharp;

/// <summary>
/// Emulates the .NET APIs that programs use to compute names, numbers and conditions. Unsupported calls return null.
/// </summary>
internal sealed class BaseLibrary(Interpreter program, ILibrary library)
{
    private readonly Collections _collections = new(program);

    /// <summary>Writes the <c>out</c> argument of a <c>Try…</c> method and returns whether there was a value.</summary>
    public static Value Give(MethodCall call, Value value)
    {
        (call.Values.LastOrDefault()?.Data as Output)?.Write(value);
        return value.IsOpaque ? value : !value.IsNull;
    }

    /// <summary>Parses a string as an enum member, integer or Boolean. Any other value is returned unchanged.</summary>
    public static Value Parse(Value text, SourceType? type = null)
    {
        if (type?.EnumMember(text.Text) is { } member)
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

    public Value? Create(string type, MethodCall call) =>
        type switch
        {
            "List" or "HashSet" or "Collection" or "BicepList" => _collections.ListOf(call[0].Items),
            "Uri" or "BicepValue" or "HostUrl" or "ConnectionStringReference" or "EndpointReference" => call[0],
            "StringBuilder" or "ReferenceExpressionBuilder" => TextBuilder(),
            _ => null,
        };

    public Value? InvokeStatic(string type, MethodCall call) =>
        (type.ToLowerInvariant(), call.Name) switch
        {
            ("string", "IsNullOrEmpty" or "IsNullOrWhiteSpace") => program.AreEqual(library.Settle(call[0]).Or(""), ""),
            ("string", "Equals") => Invoke(library.Settle(call[0]).Or(""), call with { Arguments = [.. call.Arguments.Skip(1)] }),
            ("string", "Concat") => program.Join("", call.Values),
            ("string", "Join") => program.Join(
                program.TextOf(call[0]).String,
                call[1].IsList ? call[1].Items : call.Values.Skip(1)
            ),
            ("string", "Format") => call
                .Values.Skip(1)
                .Index()
                .Aggregate(program.TextOf(call[0]), (text, part) => Replace(text.String, $"{{{part.Index}}}", part.Item)),
            ("path", "Combine" or "Join") => program.Join("/", call.Values),
            ("path", "GetFullPath") or ("task" or "valuetask", "FromResult") => call[0],
            ("task", "Run") => program.Call(call.Callback),
            ("directory", "GetCurrentDirectory") => ".",
            ("int" or "long" or "bool" or "enum", "Parse") or ("convert", "ToInt32" or "ToBoolean") => Parse(call[0]),
            ("int" or "long" or "bool" or "enum", "TryParse") => Give(call, Parse(library.Settle(call[0]))),
            ("math", "Max" or "Min") when (call[0].Data, call[1].Data) is (long a, long b) => a > b == (call.Name == "Max")
                ? call[0]
                : call[1],
            ("enumerable", "Range") when (call[0].Data, call[1].Data) is (long start, long count and >= 0 and <= int.MaxValue) =>
                _collections.ListOf(Enumerable.Range(0, (int)count).Select(i => (Value)(start + i))),
            ("enumerable" or "array", "Empty") or ("immutablearray" or "immutablelist" or "immutablehashset", "Create") =>
                _collections.ListOf(call.Values),
            ("array" or "parallel", _) when call[0].IsList => Invoke(call[0], call),
            ("console" or "debug" or "argumentnullexception" or "argumentexception", _) => Value.Null,
            _ => null,
        };

    public Value? Invoke(Value receiver, MethodCall call) =>
        (receiver.Data, call.Name) switch
        {
            (_, "ToString") => program.TextOf(receiver),
            (_, "ConfigureAwait" or "GetAwaiter" or "GetResult" or "Result") or (not Instance { Class: not null }, "Value") =>
                receiver,
            (_, "HasValue") => program.Evaluation.Not(program.AreEqual(receiver, Value.Null)),
            (List<Value> list, _) => _collections.OfList(list, call),
            (Instance { Class: null } map, _) => _collections.OfDictionary(map, call),
            (_, "GetValueOrDefault") => library.Settle(receiver).Or(call[0]),
            _ => receiver.Text is { } text ? InvokeStringMethod(receiver, text, call) : null,
        };

    private Value? InvokeStringMethod(Value receiver, string text, MethodCall call)
    {
        if (Changed(text, call) is { } transformed)
        {
            return program.Evaluation.Symbols.ByMarks(transformed);
        }

        if (receiver.Unknown is null && library.Settle(call[0]) is { Unknown: null, Data: not StaticName } argument)
        {
            return Asked(text, argument.Text ?? "", call);
        }

        return null;
    }

    /// <summary>
    /// Creates an object that emulates <c>StringBuilder</c>. Any call other than <c>Append…</c> returns the text.
    /// </summary>
    public Value TextBuilder()
    {
        var (state, builder) = (new Instance(), Value.Null);
        return builder = Instance.Answering(call =>
            call.Name.StartsWith("Append", StringComparison.Ordinal) ? Append(call[0]) : state["text"]
        );

        Value Append(Value part)
        {
            program.Branches.Set(state, "text", program.Join("", state["text"], part));
            return builder;
        }
    }

    private Value Replace(string text, string old, Value by) =>
        program.Join("", program.Evaluation.Replace(text, old, program.TextOf(by).String));

    /// <summary>Evaluates the string methods that preserve the placeholders of unknown values; returns null for others.</summary>
    private Value? Changed(string text, MethodCall call)
    {
        program.Evaluation.Budget.SpendOnText(text.Length);
        var cut = call.Arguments.Count == 0 ? [] : call.Values.SelectMany(value => value.Text ?? "").ToArray();
        return call.Name switch
        {
            "ToLower" or "ToLowerInvariant" => text.ToLowerInvariant(),
            "ToUpper" or "ToUpperInvariant" => text.ToUpperInvariant(),
            "Trim" => text.Trim(cut),
            "TrimStart" => text.TrimStart(cut),
            "TrimEnd" => text.TrimEnd(cut),
            "Replace" when call[0] is { Unknown: null, Text: { } old } => Replace(text, old, call[1]),
            _ => null,
        };
    }

    private Value? Asked(string text, string other, MethodCall call)
    {
        var comparison =
            (call[1].Data as StaticName)?.Last.EndsWith("IgnoreCase", StringComparison.Ordinal) == true
                ? StringComparison.OrdinalIgnoreCase
                : StringComparison.Ordinal;
        return call.Name switch
        {
            "Length" => text.Length,
            "Equals" => text.Equals(other, comparison),
            "Contains" => text.Contains(other, comparison),
            "StartsWith" => text.StartsWith(other, comparison),
            "EndsWith" => text.EndsWith(other, comparison),
            "Split" => _collections.ListOf(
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
