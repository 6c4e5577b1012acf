using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Clouds;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;
using Spof.Text;

namespace Spof.Manifests.Aspire;

/// <summary>
/// The configuration of an app host: its settings files, and over them what the user gives. A key that nobody sets is unknown, unless the program says itself
/// what it does without.
/// </summary>
internal sealed class HostConfiguration
{
    private readonly Evaluation _evaluation;
    private readonly Dictionary<string, Value> _values = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, string> _unsetByMark = [];
    private readonly string _folder;

    /// <summary>True once the program has added a source that is not in the tree: it may set any key.</summary>
    private bool _isOpen;

    /// <param name="folder">Of the app host.</param>
    /// <param name="environment">Chooses the second file.</param>
    /// <param name="stated">Each as <c>key=value</c>.</param>
    /// <param name="evaluation">Of the app host.</param>
    public HostConfiguration(string folder, string environment, IEnumerable<string> stated, Evaluation evaluation)
    {
        (Environment, _evaluation, _folder) = (environment, evaluation, folder);
        AddFile("appsettings.json");
        AddFile($"appsettings.{environment}.json");
        foreach (var parts in stated.Select(given => given.Split('=', 2)).Where(parts => parts.Length == 2))
        {
            _values["Parameters:" + parts[0]] = _values[ConfigurationKey.Normalize(parts[0])] = parts[1];
        }
    }

    public string Environment { get; }

    /// <summary>The keys for which the program went the way that it goes without them.</summary>
    public SortedSet<string> TakenAsUnset { get; } = new(StringComparer.Ordinal);

    /// <summary>The keys that the program has asked for.</summary>
    public HashSet<string> Asked { get; } = [];

    public Value Find(string key)
    {
        Asked.Add(key);
        if (_values.TryGetValue(key, out var value))
        {
            return value;
        }

        var shown = Redaction.Text(_evaluation.Symbols.Shown(key));
        var unset = _evaluation.Missing("the setting", shown, null);
        if (!_isOpen && !Symbols.HasMark(key))
        {
            _unsetByMark[unset.String] = shown;
        }

        return unset;
    }

    public Value Variable(Value name) => Find(ConfigurationKey.Normalize(name.Text ?? ""));

    /// <inheritdoc cref="ILibrary.Settle"/>
    public Value Settle(Value value)
    {
        if (value.Data is not string { Length: 2 } mark || !_unsetByMark.TryGetValue(mark, out var key))
        {
            return value;
        }

        TakenAsUnset.Add(key);
        return Value.Null;
    }

    /// <summary>An <c>IConfiguration</c>.</summary>
    public Value Section(string path, Interpreter program) =>
        Instance.Answering(call =>
            (call.Name, Below(path, program.TextOf(call[0]).String)) switch
            {
                (MethodCall.Indexer, var key) => Find(key),
                ("GetConnectionString", var key) => Find(ConfigurationKey.ConnectionStrings + key),
                ("GetValue", var key) => (call.Arguments.Count > 1 ? Settle(Find(key)).Or(call[1]) : Find(key)) is var text
                && call.TypeArguments is [{ Last: "string" }]
                    ? text
                    : BaseLibrary.Parse(text, call.TypeArguments is [var wanted] ? wanted.Declared : null),
                ("GetSection" or "GetRequiredSection", var key) => Section(key, program),
                ("GetChildren", _) => ChildrenOf(path) is [_, ..] children
                    ? Value.ListOf(children.Select(child => Section(Below(path, child), program)))
                    : Find(path),
                ("Exists", _) => ChildrenOf(path).Count > 0 || !Settle(Find(path)).IsNull,
                ("Value", _) => Find(path),
                ("Key", _) => path.Split(':')[^1],
                ("Get", _) => Bind(path, call.TypeArguments is [var type] ? type.Declared : null, program),
                ("Bind", var key) when call.Values.LastOrDefault()?.Data is Instance options => options.Fill(
                    (
                        Settle(Bind(call.Arguments.Count > 1 ? key : path, options.Class, program)).Data as Instance
                    )?.Members.Select(m => (m.Key, m.Value)) ?? []
                ),
                (MethodCall.IndexerSetter, var key) => _values[key] = call[1],
                (['A', 'd', 'd', ..], _) => AddSource(call, program),
                _ => null,
            }
        );

    private Value AddSource(MethodCall call, Interpreter program)
    {
        switch (call.Name)
        {
            case "AddJsonFile" when call[0] is { Unknown: null, Text: { } name }:
                AddFile(name);
                break;
            case "AddInMemoryCollection" when call[0].Data is Instance { Type: Collections.Dictionary } entries:
                entries.Members.ToList().ForEach(entry => _values[entry.Key] = entry.Value);
                break;
            case not ("AddUserSecrets" or "AddEnvironmentVariables" or "AddCommandLine"):
                _isOpen = true;
                break;
        }

        return Section("", program);
    }

    private void AddFile(string name)
    {
        if (
            RootedPath.Resolve(_folder, name) is { } wanted
            && _evaluation.Open(
                _evaluation
                    .Files.In(RootedPath.Folder(wanted))
                    .FirstOrDefault(path => path.Equals(wanted, StringComparison.OrdinalIgnoreCase))
            )
                is { } file
        )
        {
            _evaluation.Try(file.Start, () =>
                Add("", _evaluation.Budget.Walk(YamlConversion.Plain.ToValue(CloudDeployment.DocumentOf(file))))
            );
        }
    }

    private static string Below(string path, string key) => path == "" ? key : $"{path}:{key}";

    private List<string> ChildrenOf(string path)
    {
        var start = Below(path, "");
        _evaluation.Budget.Spend(_values.Count);
        return
        [
            .. _values
                .Keys.Where(key => key.StartsWith(start, StringComparison.OrdinalIgnoreCase))
                .Select(key => key[start.Length..].Split(':')[0])
                .Distinct(),
        ];
    }

    /// <summary>A section as a list, as an object of a class whose properties it has, or else as a dictionary of such.</summary>
    private Value Bind(string path, SourceType? type, Interpreter program) =>
        _evaluation.Nested(() =>
            ChildrenOf(path) switch
            {
                [] => BaseLibrary.Parse(Find(path), type),
                ["0", ..] items => Value.ListOf(items.Select(item => Bind(Below(path, item), type, program))),
                var keys
                    when type is not null
                        && keys.Exists(key => type.Named(Capital(key)).Any() || _values.ContainsKey(Below(path, key))) =>
                    new Instance(type.Name) { Class = type }.Fill(
                        keys.Select(key =>
                            (Capital(key), Bind(Below(path, key), program.TypeOfProperty(type, Capital(key)), program))
                        )
                    ),
                var keys => new Instance(Collections.Dictionary).Fill(
                    keys.Select(key => (key, Bind(Below(path, key), type, program)))
                ),
            }
        );

    private static string Capital(string key) => key is [var first, .. var rest] ? char.ToUpperInvariant(first) + rest : key;

    private void Add(string path, Value value)
    {
        if (value.Text is { } text)
        {
            _values[path] = value with { Data = value.Data is bool flag ? $"{flag}" : text };
        }

        foreach (
            var (key, part) in value
                .Entries.Select(e => (e.Key, e.Value))
                .Concat(value.Items.Select((item, index) => ($"{index}", item)))
        )
        {
            Add(Below(path, key), part);
        }
    }
}
