using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Clouds;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;
using Spof.Shared;

namespace Spof.Manifests.Aspire;

/// <summary>
/// Represents the configuration of an AppHost: its settings files, overridden by the user's parameters. A key that is not set is
/// unknown, unless the program specifies a default for it.
/// </summary>
internal sealed class AppHostConfiguration
{
    private readonly EvaluationContext _evaluation;
    private readonly Dictionary<string, Value> _values = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, string> _unsetKeysByMarker = [];
    private readonly string _folder;

    /// <summary>True if the program has added a configuration source outside the scanned files, which may set any key.</summary>
    private bool _hasUnknownSources;

    /// <summary>Loads the settings files and applies the user's parameters.</summary>
    /// <param name="folder">The folder of the AppHost.</param>
    /// <param name="environment">The environment name, which selects <c>appsettings.{environment}.json</c>.</param>
    /// <param name="parameters">The user's parameters, each as <c>key=value</c>.</param>
    /// <param name="evaluation">The evaluation context of the AppHost.</param>
    public AppHostConfiguration(string folder, string environment, IEnumerable<string> parameters, EvaluationContext evaluation)
    {
        (Environment, _evaluation, _folder) = (environment, evaluation, folder);
        AddFile("appsettings.json");
        AddFile($"appsettings.{environment}.json");
        foreach (var parts in parameters.Select(parameter => parameter.Split('=', 2)).Where(parts => parts.Length == 2))
        {
            _values["Parameters:" + parts[0]] = _values[ConfigurationKey.Normalize(parts[0])] = parts[1];
        }
    }

    public string Environment { get; }

    /// <summary>The keys that were assumed to be unset, so that the program used its default.</summary>
    public SortedSet<string> KeysAssumedUnset { get; } = new(StringComparer.Ordinal);

    /// <summary>The keys that the program has read.</summary>
    public HashSet<string> RequestedKeys { get; } = [];

    public Value GetValue(string key)
    {
        RequestedKeys.Add(key);
        if (_values.TryGetValue(key, out var value))
        {
            return value;
        }

        var displayKey = Redaction.RedactText(_evaluation.Symbols.GetDisplayName(key));
        var unset = _evaluation.CreateMissingInput("the setting", displayKey, null);
        if (!_hasUnknownSources && !SymbolicValueTable.ContainsPlaceholder(key))
        {
            _unsetKeysByMarker[unset.AsString] = displayKey;
        }

        return unset;
    }

    public Value GetEnvironmentVariable(Value name) => GetValue(ConfigurationKey.Normalize(name.Text ?? ""));

    /// <inheritdoc cref="ILibraryEmulator.ResolveUnsetSetting"/>
    public Value ResolveUnsetSetting(Value value)
    {
        if (value.Data is not string { Length: 2 } mark || !_unsetKeysByMarker.TryGetValue(mark, out var key))
        {
            return value;
        }

        KeysAssumedUnset.Add(key);
        return Value.Null;
    }

    /// <summary>Returns an interpreted <c>IConfiguration</c> object for the section at a path.</summary>
    public Value GetSection(string path, CSharpInterpreter interpreter) =>
        InterpretedObject.FromCallHandler(call =>
            (call.Name, CombineKey(path, interpreter.ConvertToText(call[0]).AsString)) switch
            {
                (InterpretedCall.IndexerGetterName, var key) => GetValue(key),
                ("GetConnectionString", var key) => GetValue(ConfigurationKey.ConnectionStringsPrefix + key),
                ("GetValue", var key) => GetTypedValue(key, call),
                ("GetSection" or "GetRequiredSection", var key) => GetSection(key, interpreter),
                ("GetChildren", _) => GetChildSections(path, interpreter),
                ("Exists", _) => GetChildKeys(path).Count > 0 || !ResolveUnsetSetting(GetValue(path)).IsNull,
                ("Value", _) => GetValue(path),
                ("Key", _) => path.Split(':')[^1],
                ("Get", _) => Bind(path, GetDeclaredTypeArgument(call), interpreter),
                ("Bind", var key) when call.ArgumentValues.LastOrDefault()?.Data is InterpretedObject options => BindInto(
                    options,
                    call.Arguments.Count > 1 ? key : path,
                    interpreter
                ),
                (InterpretedCall.IndexerSetterName, var key) => _values[key] = call[1],
                (['A', 'd', 'd', ..], _) => AddSource(call, interpreter),
                _ => null,
            }
        );

    private static InterpretedType? GetDeclaredTypeArgument(InterpretedCall call) =>
        call.TypeArguments is [var type] ? type.DeclaredType : null;

    private Value GetTypedValue(string key, InterpretedCall call)
    {
        var text = call.Arguments.Count > 1 ? ResolveUnsetSetting(GetValue(key)).DefaultIfNull(call[1]) : GetValue(key);
        return call.TypeArguments is [{ SimpleName: "string" }]
            ? text
            : BaseClassLibraryEmulator.ParseScalar(text, GetDeclaredTypeArgument(call));
    }

    private Value GetChildSections(string path, CSharpInterpreter interpreter) =>
        GetChildKeys(path) is [_, ..] children
            ? Value.CreateList(children.Select(child => GetSection(CombineKey(path, child), interpreter)))
            : GetValue(path);

    private Value BindInto(InterpretedObject options, string path, CSharpInterpreter interpreter)
    {
        var bound = ResolveUnsetSetting(Bind(path, options.DeclaredType, interpreter)).Data as InterpretedObject;
        return options.InitializeMembers(bound?.Members.Select(m => (m.Key, m.Value)) ?? []);
    }

    private Value AddSource(InterpretedCall call, CSharpInterpreter interpreter)
    {
        switch (call.Name)
        {
            case "AddJsonFile" when call[0] is { Unknown: null, Text: { } name }:
                AddFile(name);
                break;
            case "AddInMemoryCollection"
                when call[0].Data is InterpretedObject { Type: CollectionEmulator.DictionaryTypeName } entries:
                entries.Members.ToList().ForEach(entry => _values[entry.Key] = entry.Value);
                break;
            case not ("AddUserSecrets" or "AddEnvironmentVariables" or "AddCommandLine"):
                _hasUnknownSources = true;
                break;
        }

        return GetSection("", interpreter);
    }

    private void AddFile(string name)
    {
        if (RepositoryPath.Resolve(_folder, name) is not { } requestedPath)
        {
            return;
        }

        var actualPath = _evaluation
            .Files.GetPathsInFolder(RepositoryPath.GetFolder(requestedPath))
            .FirstOrDefault(path => path.Equals(requestedPath, StringComparison.OrdinalIgnoreCase));
        if (_evaluation.OpenFile(actualPath) is not { } file)
        {
            return;
        }

        _evaluation.RunIsolated(file.Start, () =>
        {
            var settings = YamlValueConverter.Default.ToValue(CloudDeployment.ParseDocument(file));
            AddFlattened("", _evaluation.Budget.SpendOnTraversal(settings));
        });
    }

    private static string CombineKey(string path, string key) => path == "" ? key : $"{path}:{key}";

    private List<string> GetChildKeys(string path)
    {
        var start = CombineKey(path, "");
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
    private Value Bind(string path, InterpretedType? type, CSharpInterpreter interpreter) =>
        _evaluation.EvaluateWithDepthLimit(() =>
            GetChildKeys(path) switch
            {
                [] => BaseClassLibraryEmulator.ParseScalar(GetValue(path), type),
                ["0", ..] items => Value.CreateList(items.Select(item => Bind(CombineKey(path, item), type, interpreter))),
                var keys when type is not null && HasPropertyOrScalarKey(path, keys, type) => BindObject(
                    path,
                    keys,
                    type,
                    interpreter
                ),
                var keys => new InterpretedObject(CollectionEmulator.DictionaryTypeName).InitializeMembers(
                    keys.Select(key => (key, Bind(CombineKey(path, key), type, interpreter)))
                ),
            }
        );

    private bool HasPropertyOrScalarKey(string path, List<string> keys, InterpretedType type) =>
        keys.Exists(key => type.GetMembersByName(Capitalize(key)).Any() || _values.ContainsKey(CombineKey(path, key)));

    private Value BindObject(string path, List<string> keys, InterpretedType type, CSharpInterpreter interpreter)
    {
        var instance = new InterpretedObject(type.Name) { DeclaredType = type };
        return instance.InitializeMembers(keys.Select(BindProperty));

        (string, Value) BindProperty(string key)
        {
            var propertyName = Capitalize(key);
            var propertyType = interpreter.GetPropertyType(type, propertyName);
            return (propertyName, Bind(CombineKey(path, key), propertyType, interpreter));
        }
    }

    private static string Capitalize(string key) => key is [var first, .. var rest] ? char.ToUpperInvariant(first) + rest : key;

    private void AddFlattened(string path, Value value)
    {
        if (value.Text is { } text)
        {
            _values[path] = value with { Data = value.Data is bool flag ? $"{flag}" : text };
        }

        var properties = value.Entries.Select(e => (e.Key, e.Value));
        var indexedItems = value.Items.Select((item, index) => ($"{index}", item));
        foreach (var (key, child) in properties.Concat(indexedItems))
        {
            AddFlattened(CombineKey(path, key), child);
        }
    }
}
