namespace Spof.Libraries;

/// <summary>
/// Converts the <c>libraries</c> array of a model file. <c>schema/spof-catalog.schema.json</c> defines the format.
/// </summary>
internal static class LibraryReader
{
    /// <summary>Reads the libraries of a file. A library with an error is left out, and the others are kept.</summary>
    /// <param name="root">The parsed file.</param>
    /// <param name="text">The text of the file.</param>
    /// <param name="errors">Receives each error with its position.</param>
    public static List<Library> Read(JsonValue root, string text, List<JsonError> errors) =>
        CatalogFormat.ReadModels(root, "libraries", errors, fields => ReadLibrary(fields, text));

    /// <summary>
    /// Reads members that are written as <c>"Type.Member"</c>, as <c>{ "type": …, "name": … }</c>, or as an array of these.
    /// </summary>
    public static MemberGroup[] ReadMembers(JsonFields fields, string name)
    {
        var groups = new List<MemberGroup>();
        foreach (var item in fields.GetItems(name))
        {
            if (item.Kind == JsonKind.Object)
            {
                if (fields.ReadObject(item, name, ReadMemberGroup) is { } group)
                {
                    groups.Add(group);
                }
            }
            else if (item.Kind == JsonKind.String && IsQualifiedName(item.Text))
            {
                var dot = item.Text.LastIndexOf('.');
                groups.Add(new MemberGroup([item.Text.Substring(0, dot)], [item.Text.Substring(dot + 1)]));
            }
            else
            {
                fields.ReportError(
                    $"a value of '{name}' must have the form 'Type.Member', or be an object with 'type' and 'name'",
                    item
                );
            }
        }

        return [.. groups];
    }

    /// <summary>Reads type or member names, and reports those that are not identifiers separated by dots.</summary>
    public static string[] ReadNames(JsonFields fields, string name)
    {
        foreach (var item in fields.GetItems(name))
        {
            if (item is { Kind: JsonKind.String, Text.Length: > 0 } && !IsDottedIdentifier(item.Text))
            {
                fields.ReportError($"a value of '{name}' must be a C# name without type arguments or parameters", item);
            }
        }

        return fields.GetStrings(name);
    }

    private static bool IsQualifiedName(string text) => text.IndexOf('.') > 0 && IsDottedIdentifier(text);

    private static bool IsDottedIdentifier(string text)
    {
        var previous = '.';
        foreach (var character in text)
        {
            var isValid = character == '.' ? previous != '.' : char.IsLetterOrDigit(character) || character == '_';
            if (!isValid)
            {
                return false;
            }

            previous = character;
        }

        return previous != '.';
    }

    private static string[] ReadRequiredNames(JsonFields fields, string name)
    {
        if (fields.GetItems(name).Count == 0)
        {
            fields.ReportError($"'{name}' is required");
        }

        return ReadNames(fields, name);
    }

    private static MemberGroup ReadMemberGroup(JsonFields fields) =>
        new(ReadRequiredNames(fields, "type"), ReadRequiredNames(fields, "name"));

    private static Library ReadLibrary(JsonFields fields, string text)
    {
        // The notes are for people. Reading them only marks the property as recognized.
        fields.GetString("notes");
        var library = new Library
        {
            Definition = text.Substring(fields.Value.Position.Offset, fields.Value.Length),
            Server = ReadServer(fields),
            Packages = fields.GetStrings("packages"),
            LocalPackages = fields.GetStrings("localPackages"),
            Namespaces = ReadNames(fields, "namespaces"),
            RemoteCalls = ReadRemoteCalls(fields),
            ErrorResultCalls = ReadCalls(fields, "errorResultCalls"),
            ConnectMethods = ReadMembers(fields, "connectCalls"),
            Exceptions = ReadNames(fields, "exceptions"),
            LocalMembers = ReadNames(fields, "localMembers"),
            BuilderMembers = ReadNames(fields, "builderMembers"),
            IsAsyncOnly = fields.GetBoolean("asyncOnly"),
            RequestBuilders = ReadNames(fields, "requestBuilders"),
            Abstractions = fields.GetObjects("abstractions", ReadAbstraction),
            Middleware = fields.GetObjects("middleware", ReadMiddleware),
            HttpHandlerMethods = ReadNames(fields, "httpHandlerMethods"),
            ConnectionStateProperties = ReadNames(fields, "connectionStateProperties"),
            FireAndForgetFlags = ReadNames(fields, "fireAndForgetFlags"),
            QueuingMethods = ReadNames(fields, "queuingMethods"),
            PollingMethods = ReadNames(fields, "pollingMethods"),
            DatabaseCalls = ReadCalls(fields, "databaseCalls"),
            EmbeddedDatabases = fields.GetStrings("embeddedDatabases"),
            Acknowledgment = fields.GetObject("acknowledgment", ReadAcknowledgment),
            ReadMethods = ReadNames(fields, "readMethods"),
            LockMethods = ReadNames(fields, "lockMethods"),
            LockFlags = ReadNames(fields, "lockFlags"),
            PrimaryFlags = ReadNames(fields, "primaryFlags"),
            MajorityAcknowledgments = ReadMembers(fields, "majorityAcknowledgments"),
            AcknowledgmentTypes = ReadNames(fields, "acknowledgmentTypes"),
            ConnectAtStartupMethods = ReadNames(fields, "connectAtStartupMethods"),
            Sdk = fields.GetObject("sdk", ReadSdk),
            ContextCalls = ReadNames(fields, "contextCalls"),
            Messages = fields.GetObjects("messages", ReadMessageCall),
            ReplicationNames = fields.GetStrings("replicationNames"),
            RetryMembers = fields.GetStrings("retryMembers"),
            UnitOfWorkMethods = fields.GetStrings("unitOfWorkMethods"),
            UnitOfWorkOptions = fields.GetStrings("unitOfWorkOptions"),
            StartupWaitSeconds = fields.GetNonNegativeInteger("startupWaitSeconds"),
            IsRequiredAtStartup = fields.GetBoolean("requiredAtStartup"),
            IsCachedAfterFirstUse = fields.GetBoolean("cachedAfterFirstUse"),
            RefreshesInBackground = fields.GetBoolean("refreshesInBackground"),
            InitialLoad = fields.GetObject("initialLoad", ReadInitialLoad),
            Outbox = fields.GetObject("outbox", ReadOutbox),
            ConventionBus = fields.GetObject("conventionBus", ReadConventionBus),
            QueueDeclaringMethods = ReadNames(fields, "queueDeclaringMethods"),
            Stores = fields.GetObjects("stores", ReadStore),
            MajorityClients = ReadCalls(fields, "majorityClients"),
            DegradesOnOutage = fields.GetBoolean("degradesOnOutage"),
            UnknownStrengthReason = fields.GetString("unknownStrengthReason"),
            Vendor = fields.GetObject("vendor", ReadVendor),
            Defaults = fields.GetObjects("defaults", ReadDefaults),
            Waits = fields.GetObjects("waits", ReadWait),
            Recoveries = fields.Get("recovery") is null ? null : fields.GetObjects("recovery", ReadRecovery),
            Services = ReadNames(fields, "services"),
            DerivedClients = ReadNames(fields, "derivedClients"),
            ProductNames = ReadNames(fields, "productNames"),
            FunctionBindings = fields.GetObject("functionBindings", ReadFunctionBindings),
            SharedConnections = fields.GetObjects("sharedConnections", ReadSharedConnection),
            HealthChecks = ReadNames(fields, "healthChecks"),
            ImplicitHealthCheck = fields.GetObject("implicitHealthCheck", ReadImplicitHealthCheck),
            Mediator = fields.GetObject("mediator", ReadMediator),
            HasOnlyVolatileStores = HasOnlyVolatileStores(fields),
        };
        library.VolatileStores = fields.GetObjects("volatileStores", store => VolatileStoreReader.Read(store, library));
        library.SetApisAndEntryPoints(
            ClientApiReader.Read(fields, library),
            fields.GetObjects("entryPoints", entryPoint => ReadEntryPoint(entryPoint, library))
        );
        Validate(fields, library);
        return library;
    }

    private static bool HasOnlyVolatileStores(JsonFields fields) =>
        fields.Get("volatileStores") is not null
        && fields.Value.Members.All(member => member.Name is "notes" or "packages" or "namespaces" or "volatileStores");

    private static void Validate(JsonFields fields, Library library)
    {
        var needsServer = library.Apis.Count > 0 || library.ConnectMethods.Length > 0 || library.HealthChecks.Length > 0;
        if (needsServer && fields.Get("server") is null)
        {
            fields.ReportError("'server' is required for a library with clients, connect calls or health checks");
        }

        if (library is { ProductNames.Length: > 0 } or { FunctionBindings: not null } && fields.Get("server") is null)
        {
            fields.ReportError("'server' is required for a library with product names or function bindings");
        }

        if (library.MajorityClients is not null && fields.Get("server") is null)
        {
            fields.ReportError("'server' is required for a library with majority clients");
        }

        if (library.Vendor is { ClientTypeSuffixes.Length: > 0 } && library.Namespaces.Length == 0)
        {
            fields.ReportError("'namespaces' is required for a vendor with 'clientSuffixes'");
        }
    }

    private static Server? ReadServer(JsonFields fields)
    {
        if (fields.Get("server") is { Kind: JsonKind.Object })
        {
            return fields.GetObject("server", ReadCustomServer);
        }

        if (fields.GetString("server") is not { } name)
        {
            return null;
        }

        var server = Server.FindByName(name);
        if (server is null)
        {
            fields.ReportError(
                $"'{name}' is not a built-in server. To declare a server, use an object with 'name' and 'kind'",
                fields.Get("server")
            );
        }

        return server;
    }

    private static Server ReadCustomServer(JsonFields fields)
    {
        var name = fields.GetRequiredString("name");
        if (Server.FindByName(name) is { } builtIn)
        {
            fields.ReportError($"'{name}' is a built-in server. Write \"server\": \"{builtIn.Name}\"", fields.Get("name"));
        }
        else if (!name.All(char.IsLetterOrDigit))
        {
            fields.ReportError("the name of a server must contain only letters and digits", fields.Get("name"));
        }

        fields.Require("kind");
        var kind = fields.GetChoiceIndex("kind", "service", "database", "cache", "broker", "searchEngine", "objectStore");
        return new Server(name, name, (ServerKind)(kind ?? 0));
    }

    private static ServerCalls? ReadRemoteCalls(JsonFields fields)
    {
        var calls = ReadMembers(fields, "remoteCalls");
        var receiveCalls = ReadMembers(fields, "receiveCalls");
        var degradingCalls = ReadCalls(fields, "degradingCalls");
        if (calls.Length + receiveCalls.Length > 0)
        {
            return new ServerCalls(calls, receiveCalls) { DegradingCalls = degradingCalls };
        }

        if (degradingCalls is not null && fields.Get("remoteCalls") is null)
        {
            fields.ReportError("'degradingCalls' requires 'remoteCalls'", fields.Get("degradingCalls"));
        }

        return null;
    }

    private static ServerCalls? ReadCalls(JsonFields fields, string name) =>
        ReadMembers(fields, name) is { Length: > 0 } calls ? new ServerCalls(calls, []) : null;

    private static ServerCalls ReadRequiredCalls(JsonFields fields, string name)
    {
        fields.Require(name);
        return new(ReadMembers(fields, name), []);
    }

    private static InitialLoadModel ReadInitialLoad(JsonFields fields)
    {
        fields.Require("position");
        return new(
            ReadRequiredCalls(fields, "calls"),
            fields.GetRequiredString("parameter"),
            fields.GetNonNegativeInteger("position") ?? 0
        );
    }

    private static AcknowledgmentModel ReadAcknowledgment(JsonFields fields) =>
        new(ReadRequiredCalls(fields, "deliveries"), ReadRequiredCalls(fields, "calls"))
        {
            AutomaticWith = ReadNames(fields, "automaticWith"),
            AutomaticUnless = ReadNames(fields, "automaticUnless"),
            OnReturnUnless = ReadNames(fields, "onReturnUnless"),
            IsCumulative = fields.GetBoolean("cumulative"),
        };

    private static OutboxModel ReadOutbox(JsonFields fields) =>
        new(ReadRequiredNames(fields, "methods"), ReadRequiredCalls(fields, "calls"), ReadNames(fields, "scopeMethods"));

    private static ConventionBusModel ReadConventionBus(JsonFields fields) =>
        new(
            ReadRequiredNames(fields, "registrations"),
            ReadRequiredCalls(fields, "sendCalls"),
            new(ReadMembers(fields, "invokeCalls"), []),
            ReadRequiredNames(fields, "handlerSuffixes"),
            ReadRequiredNames(fields, "handlerMethods"),
            ReadNames(fields, "listenMethods"),
            ReadNames(fields, "routeMethods")
        );

    private static AbstractionModel ReadAbstraction(JsonFields fields) =>
        new(fields.GetRequiredString("service"), ReadNames(fields, "registrations"), ReadNames(fields, "adapters"));

    private static MiddlewareModel ReadMiddleware(JsonFields fields) =>
        new(ReadRequiredNames(fields, "methods"), fields.GetRequiredString("service"))
        {
            EnabledBy = ReadNames(fields, "enabledBy"),
            LocalRegistrations = ReadNames(fields, "localRegistrations"),
            RateLimiters = ReadNames(fields, "rateLimiters"),
        };

    private static StoreModel ReadStore(JsonFields fields)
    {
        fields.Require("need");
        var need = fields.GetChoiceIndex("need", "startup", "firstUse", "unknown");
        return new(
            fields.GetRequiredStrings("methods"),
            (StoreNeed)(need ?? 0),
            fields.GetRequiredString("content"),
            ReadNames(fields, "types")
        );
    }

    private static MessageCall ReadMessageCall(JsonFields fields)
    {
        fields.Require("direction");
        return new MessageCall(
            fields.GetRequiredString("method"),
            IsSent: fields.GetChoiceIndex("direction", "send", "receive") == 0,
            ReadNames(fields, "destinationParameters")
        );
    }

    private static Vendor ReadVendor(JsonFields fields) =>
        new(fields.GetRequiredString("name"), fields.GetRequiredString("host"), ReadNames(fields, "clientSuffixes"))
        {
            OtherHostClientType = fields.GetString("otherHostClient"),
            ClientTypes = ReadNames(fields, "clientTypes"),
            LocalMethods = ReadNames(fields, "localMethods"),
        };

    private static SdkModel ReadSdk(JsonFields fields) =>
        new(ReadRequiredNames(fields, "pipelineTypes"), ReadNames(fields, "clientPrefixes"), fields.GetString("regionType"));

    private static SdkDefaults ReadDefaults(JsonFields fields)
    {
        fields.Require("retries");
        return new(
            fields.GetRequiredString("source"),
            fields.GetNonNegativeInteger("retries") ?? 0,
            ReadNames(fields, "overriddenBy")
        )
        {
            AttemptSeconds = ReadSecondsOrUnlimited(fields, "attemptSeconds"),
            RetryDelaySeconds = fields.GetNonNegativeInteger("retryDelaySeconds") ?? 0,
            Since = fields.GetObject("since", ReadMinimumVersion),
        };
    }

    private static MinimumPackageVersion ReadMinimumVersion(JsonFields fields)
    {
        if (!Version.TryParse(fields.GetRequiredString("version"), out var version))
        {
            fields.ReportError("'version' must have two to four numbers, such as 4.1", fields.Get("version"));
        }

        return new(fields.GetRequiredString("package"), version ?? new());
    }

    private static double? ReadSecondsOrUnlimited(JsonFields fields, string name) =>
        fields.Get(name) is { Kind: JsonKind.String, Text: "unlimited" }
            ? double.PositiveInfinity
            : fields.GetNonNegativeInteger(name);

    private static UsageCondition ReadCondition(JsonFields fields) =>
        new(ReadMembers(fields, "when"), ReadMembers(fields, "unless"));

    private static WaitModel ReadWait(JsonFields fields)
    {
        fields.Require("seconds");
        return new(ReadCondition(fields), ReadSecondsOrUnlimited(fields, "seconds") ?? 0, fields.GetRequiredString("source"));
    }

    private static RecoveryModel ReadRecovery(JsonFields fields)
    {
        fields.Require("after");
        return new(
            ReadCondition(fields),
            RecoveryModel.Triggers[fields.GetChoiceIndex("after", RecoveryModel.Triggers) ?? 0],
            fields.GetRequiredString("effect"),
            fields.GetRequiredString("fix"),
            fields.GetRequiredString("source")
        )
        {
            Seconds = fields.GetNonNegativeInteger("seconds"),
            SecondsSince = fields.GetObject("secondsSince", ReadMinimumVersion),
            ConnectionOption = fields.GetString("connectionOption"),
            RequiresSingleOpening = fields.GetBoolean("whenOpenedOnce"),
            UnlessErrorCode = fields.GetString("unlessErrorCode"),
            Until = fields.GetString("until"),
            UnlessOptions = fields.GetStrings("unlessOptions"),
            ResourceTypes = fields.GetStrings("resourceTypes"),
        };
    }

    private static SharedConnection ReadSharedConnection(JsonFields fields) =>
        new(ReadRequiredNames(fields, "methods"), ReadRequiredNames(fields, "types"), fields.GetString("service"));

    private static FunctionBindings ReadFunctionBindings(JsonFields fields) =>
        new(ReadRequiredNames(fields, "attributes"), fields.GetString("defaultSetting"), fields.GetBoolean("repeated"));

    private static ImplicitHealthCheck ReadImplicitHealthCheck(JsonFields fields) =>
        new(ReadRequiredNames(fields, "methods"), fields.GetStrings("tags"));

    private static MediatorModel ReadMediator(JsonFields fields) =>
        new(
            ReadRequiredNames(fields, "dispatchers"),
            ReadNames(fields, "handlers"),
            ReadNames(fields, "notificationHandlers"),
            ReadNames(fields, "behaviors"),
            ReadRequiredNames(fields, "handlerMethods")
        );

    private static EntryPointModel ReadEntryPoint(JsonFields fields, Library library)
    {
        var baseTypes = ReadNames(fields, "baseType");
        var attributes = ReadNames(fields, "attribute");
        if (baseTypes.Length + attributes.Length != 1)
        {
            fields.ReportError("an entry point needs either one 'baseType' or one 'attribute'");
        }

        var methods = baseTypes.Length > 0 ? ReadRequiredNames(fields, "methods") : ReadNames(fields, "methods");
        fields.Require("kind");
        var kind = fields.GetChoiceIndex("kind", "consumer", "job", "background");
        return new(baseTypes.FirstOrDefault(), attributes.FirstOrDefault(), methods, (EntryPointKind)(kind ?? 0))
        {
            Library = library,
            IsRepeated = fields.GetBoolean("repeated"),
            RepeatedWith = ReadNames(fields, "repeatedWith"),
            InputMembers = ReadNames(fields, "inputMembers"),
        };
    }
}
