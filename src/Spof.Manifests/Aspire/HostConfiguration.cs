using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Clouds;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;
using Spof.Text;

namespace Spof.Manifests.Aspire;

/// <summary>
/// Represents the configuration of an AppHost: its settings files, overridden by the user's parameters. A key that is not set is
/// unknown, unless the program specifies a default for it.
/// </summary>
internal sealed class HostConfiguration
{
    private readonly Evaluation _evaluation;
    private readonly Dictionary<string, Value> _values = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, string> _unsetByMark = [];
    private readonly string _folder;

    /// <summary>True if the program has added a configuration source outside the scanned files, which may set any key.</summary>
    private bool _isOpen;

    /// <summary>Loads the settings files and applies the user's parameters.</summary>
    /// <param name="folder">The folder of the AppHost.</param>
    /// <param name="environment">The environment name, which selects <c>appsettings.{environment}.json</c>.</param>
    /// <param name="stated">The user's parameters, each as <c>key=value</c>.</param>
    /// <param name="evaluation">The evaluation context of the AppHost.</param>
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

    /// <summary>The keys that were assumed to be unset, so that the program used its default.</summary>
    public SortedSet<string> TakenAsUnset { get; } = new(StringComparer.Ordinal);

    /// <summary>The keys that the program has read.</summary>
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

    /// <summary>Returns an interpreted <c>IConfiguration</c> object for the section at a path.</summary>
    public Value Section(string path, Interpreter program) =>
        Instance.Answering(call =>
            (call.Name, Below(path, program.TextOf(call[0]).String)) switch
            {
                (MethodCall.Indexer, var key) => Find(key),
                ("GetConnectionString", var key) => Find(ConfigurationKey.ConnectionStrings + key),
                ("GetValue", var key) => GetTypedValue(key, call),
                ("GetSection" or "GetRequiredSection", var key) => Section(key, program),
                ("GetChildren", _) => GetChildSections(path, program),
                ("Exists", _) => ChildrenOf(path).Count > 0 || !Settle(Find(path)).IsNull,
                ("Value", _) => Find(path),
                ("Key", _) => path.Split(':')[^1],
                ("Get", _) => Bind(path, GetDeclaredTypeArgument(call), program),
                ("Bind", var key) when call.Values.LastOrDefault()?.Data is Instance options => BindInto(
                    options,
                    call.Arguments.Count > 1 ? key : path,
                    program
                ),
                (MethodCall.IndexerSetter, var key) => _values[key] = call[1],
                (['A', 'd', 'd', ..], _) => AddSource(call, program),
                _ => null,
            }
        );

    private static SourceType? GetDeclaredTypeArgument(MethodCall call) =>
        call.TypeArguments is [var type] ? type.Declared : null;

    private Value GetTypedValue(string key, MethodCall call)
    {
        var text = call.Arguments.Count > 1 ? Settle(Find(key)).Or(call[1]) : Find(key);
        return call.TypeArguments is [{ Last: "string" }] ? text : BaseLibrary.Parse(text, GetDeclaredTypeArgument(call));
    }

    private Value GetChildSections(string path, Interpreter program) =>
        ChildrenOf(path) is [_, ..] children
            ? Value.ListOf(children.Select(child => Section(Below(path, child), program)))
            : Find(path);

    private Value BindInto(Instance options, string path, Interpreter program)
    {
        var bound = Settle(Bind(path, options.Class, program)).Data as Instance;
        return options.Fill(bound?.Members.Select(m => (m.Key, m.Value)) ?? []);
    }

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

    /// <summary>Binds a section as a list, as an instance of a class with matching properties, or as a dictionary.</summary>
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
