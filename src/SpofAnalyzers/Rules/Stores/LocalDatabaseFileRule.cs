using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2005: Reports a server that stores data in a database file. The file is on the disk of one machine, so the data is
/// unavailable when that machine fails, and instances on other machines do not see it.
/// </summary>
internal sealed class LocalDatabaseFileRule() : OperationRule(Rule)
{
    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.LocalDatabaseFile,
        DiagnosticSeverity.Warning,
        "Server stores data in an embedded or attached database file",
        "{0} stores its data in {1}.\nThe data is lost with that machine, and other replicas do not see it.\nUse a database server.",
        "An embedded database is a file on one machine, so it cannot fail over or be shared by replicas on other machines."
    );

    internal static readonly string[] EmbeddedClientTypeNames = ["SqliteConnection", "LiteDatabase"];

    public override RuleTraits Traits { get; } =
        new(RuleSubject.State, RequiredUse.None, "database file", "use a database server") { Content = "the database file" };

    public override IReadOnlyList<string> CalledMethodNames => ["UseSqlite", "AddSqlite", "UseSqlServer", "AddSqlServer"];

    public override IReadOnlyList<string> CreatedTypeNames => ["SqliteConnection", "LiteDatabase", "SqlConnection"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            FindDatabaseAddress(operation, context, cancellationToken) is not var (address, isEmbedded)
            || ConnectionValues.IsIgnored(address.Key, context)
        )
        {
            return null;
        }

        var contextType = ConnectionNames.FindDbContextType(operation, context);
        if (DevelopmentOnlyCode.IsDevelopmentOnly(operation))
        {
            return null;
        }

        var isInMemory = address.IsPassedThroughBuilder && SelectsMemoryMode(operation);
        var isAlternative = HasAlternativeProvider(operation, context.Options.Models, cancellationToken);
        if (isInMemory || (isAlternative && !(isEmbedded && RegistrationConditions.IsConditional(operation.Syntax))))
        {
            return null;
        }

        var owner = contextType ?? operation.GetEnclosingSymbol()?.ContainingType;
        var name = contextType?.Name ?? ConnectionNames.GetDisplayName(operation, Server.SqlServer, address);
        var driver = isEmbedded ? ConnectionDriver.Embedded : ConnectionDriver.SqlClient;
        var displayName = name == Server.SqlServer.Name ? "The service" : name;
        var use = ConnectionStringRuleEvaluator.CreateConnectionUse(
            ConnectionCheck.LocalFile,
            driver,
            displayName,
            address,
            [],
            context
        );
        var finding = ConnectionStringRuleEvaluator.Evaluate(Rule, operation.GetNameLocation(), use, address, context);
        if (isAlternative)
        {
            // Only a deployment shows which provider runs.
            finding = CreateEmbeddedFinding(operation, displayName, address) with { DependsOnDeployment = true };
        }
        else if (
            isEmbedded
            && operation is IInvocationOperation
            && !ConnectionValues.GetKnownConnectionStrings(address, context).Any()
        )
        {
            // An embedded provider always stores the data locally, even if the connection string is unknown.
            finding = CreateEmbeddedFinding(operation, displayName, address) with { Connection = finding?.Connection };
        }

        var files = ConnectionValues
            .GetKnownConnectionStrings(address, context)
            .Select(value => SqliteConnectionString.GetFilePath(value.Text))
            .Distinct()
            .ToList();
        // An empty path means that the file is not known.
        var path = files is [{ } only] ? only : "";
        return finding?.WithClient(name).WithMultiReplicaImpact("each has its own database file", path);
    }

    private RuleFinding CreateEmbeddedFinding(IOperation operation, string displayName, AddressFact address) =>
        CreateFinding(operation.GetNameLocation(), LocalDatabaseFileCheck.Fix, displayName, "a local database file")
            .WithProperty(FindingKeys.DependencyKind, "database")
            .WithProperty(FindingKeys.ConfigurationKey, address.Key);

    private static (AddressFact Address, bool IsEmbedded)? FindDatabaseAddress(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var (declaringTypeName, arguments) = operation switch
        {
            IInvocationOperation call => (call.TargetMethod.ContainingType.Name, call.Arguments),
            IObjectCreationOperation creation => (creation.Type?.Name, creation.Arguments),
            _ => default,
        };
        if (
            declaringTypeName
            is "SqliteDbContextOptionsBuilderExtensions"
                or "SqliteServiceCollectionExtensions"
                or "SqliteConnection"
                or "LiteDatabase"
        )
        {
            return arguments.FindArgument("connectionString") is { Type.SpecialType: SpecialType.System_String } text
                ? (ValueFlow.ResolveAddress(text, context, cancellationToken), true)
                : null;
        }

        return
            ConnectionExtractor.TryCreateFact(operation, context, cancellationToken) is { } fact
            && fact.Server == Server.SqlServer
            ? (fact.Address, false)
            : null;
    }

    private static bool SelectsMemoryMode(IOperation connection) =>
        connection
            .GetRootOperation()
            .Descendants()
            .Any(mode => mode is IFieldReferenceOperation { Field: { Name: "Memory", ContainingType.Name: "SqliteOpenMode" } });

    /// <summary>Returns true if the enclosing type or top-level program also uses another database provider.</summary>
    private static bool HasAlternativeProvider(IOperation operation, LibraryModels models, CancellationToken cancellationToken)
    {
        var tree = operation.Syntax.SyntaxTree;
        var names = SyntaxNameIndex.Get(tree, cancellationToken);
        var scope = (operation.Syntax.FirstAncestorOrSelf<TypeDeclarationSyntax>() ?? tree.GetRoot(cancellationToken)).Span;
        var currentName = operation is IInvocationOperation call ? call.TargetMethod.Name : operation.Type?.Name;

        var otherProviderCalls = models
            .DbContextProviderMethods.Append("UseSqlite")
            .Concat(models.GetStoreTriggerNames(VolatileStoreKind.Database, CodePatternKind.Method))
            .Where(name => name != currentName)
            .SelectMany(names.GetCalls);
        var callsOtherProvider = otherProviderCalls.Any(c =>
            scope.Contains(c.Span) && c != operation.Syntax && !c.Span.Contains(operation.Syntax.Span)
        );
        if (callsOtherProvider)
        {
            return true;
        }

        var otherClientCreations = models
            .DatabaseClientTypes.Concat(EmbeddedClientTypeNames)
            .Where(name => name != currentName)
            .SelectMany(names.GetObjectCreations);
        return otherClientCreations.Any(c => scope.Contains(c.Span) && !operation.Syntax.Span.Contains(c.Span));
    }
}
