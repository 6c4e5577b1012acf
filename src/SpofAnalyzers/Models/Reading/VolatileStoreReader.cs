namespace Spof.Libraries;

/// <summary>Converts an item of <c>volatileStores</c> in a library model.</summary>
internal static class VolatileStoreReader
{
    private static readonly string[] KindNames =
    [
        "state",
        "jobs",
        "cluster",
        "sagas",
        "transport",
        "database",
        "cache",
        "keys",
        "backplane",
    ];

    public static VolatileStore Read(JsonFields fields, Library library)
    {
        var kind = (VolatileStoreKind)(fields.GetChoiceIndex("kind", KindNames) ?? 0);
        return kind switch
        {
            // The rules for these kinds have their own logic and texts, and take only names from a model.
            VolatileStoreKind.Database => new(library, kind) { SelectedBy = ReadTriggers(fields, "selectedBy", library) },
            VolatileStoreKind.Cache or VolatileStoreKind.Keys or VolatileStoreKind.Backplane => new(library, kind)
            {
                ReplacedBy = ReadReplacingMethods(fields),
            },
            _ => ReadReportedStore(fields, library, kind),
        };
    }

    private static VolatileStore ReadReportedStore(JsonFields fields, Library library, VolatileStoreKind kind)
    {
        if (fields.GetItems("selectedBy").Count + fields.GetItems("defaultOf").Count == 0)
        {
            fields.ReportError("a volatile store needs 'selectedBy' or 'defaultOf'");
        }

        return new(library, kind)
        {
            SelectedBy = ReadTriggers(fields, "selectedBy", library),
            DefaultOf = ReadTriggers(fields, "defaultOf", library),
            DefaultBeforeVersion = fields.GetNonNegativeInteger("defaultBeforeVersion"),
            SetupMethods = fields.GetStrings("setupMethods"),
            ReplacedBy = ReadPatterns(fields, "replacedBy"),
            Alternatives = ReadPatterns(fields, "alternatives"),
            IsNamed = fields.GetBoolean("named"),
            IsIgnoredInBranch = fields.GetBoolean("ignoredInBranch"),
            Requires = ReadPatterns(fields, "requires"),
            ConfirmedBy = ReadPatterns(fields, "confirmedBy"),
            ClusteredBy = LibraryReader.ReadNames(fields, "clusteredBy"),
            Content = fields.GetRequiredString("content"),
            IsInstanceId = fields.GetBoolean("instanceId"),
            Message = fields.GetString("message"),
            WithReplicas = fields.GetString("withReplicas"),
            Caveat = fields.GetObject("caveat", ReadCaveat),
            Fix = fields.GetRequiredString("fix"),
        };
    }

    private static StoreCaveat ReadCaveat(JsonFields fields) =>
        new(fields.GetRequiredString("text"), ReadPatterns(fields, "when"), ReadPatterns(fields, "unless"));

    private static CodePattern[] ReadReplacingMethods(JsonFields fields)
    {
        var patterns = ReadPatterns(fields, "replacedBy");
        if (patterns.Any(pattern => pattern.Kind != CodePatternKind.Method))
        {
            fields.ReportError("'replacedBy' must name methods for this kind of store", fields.Get("replacedBy"));
        }

        return patterns;
    }

    private static CodePattern[] ReadTriggers(JsonFields fields, string name, Library library)
    {
        var patterns = ReadPatterns(fields, name);
        if (patterns.Any(pattern => pattern.Kind > CodePatternKind.Property || pattern.Names.Any(member => member.Contains("*"))))
        {
            fields.ReportError($"'{name}' must name methods, constructors or properties, without '*'", fields.Get(name));
        }

        if (patterns.Length > 0 && library is { Packages: [], Namespaces: [] })
        {
            fields.ReportError($"'{name}' requires 'packages' or 'namespaces' in the library", fields.Get(name));
        }

        return patterns;
    }

    private static CodePattern[] ReadPatterns(JsonFields fields, string name) => fields.GetObjects(name, ReadPattern);

    private static CodePattern ReadPattern(JsonFields fields)
    {
        CodePattern[] forms =
        [
            new(CodePatternKind.Method, fields.GetStrings("method")),
            new(CodePatternKind.Constructor, LibraryReader.ReadNames(fields, "constructor")),
            new(CodePatternKind.Property, LibraryReader.ReadNames(fields, "property")),
            new(CodePatternKind.Service, LibraryReader.ReadNames(fields, "service")),
            new(CodePatternKind.Identifier, LibraryReader.ReadNames(fields, "identifier")),
            new(CodePatternKind.Setting, LibraryReader.ReadNames(fields, "setting")),
        ];
        if (Array.FindAll(forms, form => form.Names.Length > 0) is not [var pattern])
        {
            fields.ReportError("a pattern needs exactly one of: method, constructor, property, service, identifier, setting");
            return forms[0];
        }

        if (pattern.Kind != CodePatternKind.Identifier && pattern.Names.Any(name => name.Contains(".")))
        {
            fields.ReportError("the names in this pattern must not have a type or namespace");
        }

        var source = fields.GetString("valueFrom");
        if (source is not (null or "constant" or "setting"))
        {
            fields.ReportError("'valueFrom' must be 'constant' or 'setting'");
        }

        return pattern with
        {
            Except = fields.GetStrings("except"),
            Outside = fields.GetStrings("outside"),
            TypeArguments = fields.GetStrings("typeArgument"),
            Receivers = fields.GetStrings("receiver"),
            AllowsAnyOrder = fields.GetBoolean("anyOrder"),
            Parameter = fields.GetString("parameter"),
            Values = fields.GetStrings("value"),
            ValueSource = source,
            CallbackWithout = fields.GetStrings("callbackWithout"),
            HasSingleItem = fields.GetBoolean("singleItem"),
            IsPartial = fields.GetBoolean("partial"),
        };
    }
}
