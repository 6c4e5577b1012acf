using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2005: Reports a server that stores data in a database file. The file is on the disk of one machine, so the data is
/// unavailable when that machine fails, and instances on other machines do not see it.
/// </summary>
internal sealed class Spof2005() : OperationRule(Rule)
{
    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF2005",
        DiagnosticSeverity.Warning,
        "Server stores data in an embedded or attached database file",
        "{0} stores its data in {1}. The data is lost with that machine, and other replicas do not see it. Use a database server.",
        "An embedded database is a file on one machine, so it cannot fail over or be shared by replicas on other machines."
    );

    private static readonly string[] EmbeddedProviders = ["UseSqlite", "UseInMemoryDatabase"];

    private static readonly string[] EmbeddedClients = ["SqliteConnection", "LiteDatabase"];

    public override IReadOnlyList<string> Calls => ["UseSqlite", "AddSqlite", "UseSqlServer", "AddSqlServer"];

    public override IReadOnlyList<string> Creations => ["SqliteConnection", "LiteDatabase", "SqlConnection"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            AddressOf(operation, context, cancellationToken) is not var (address, isEmbedded)
            || ConnectionValues.IsIgnored(address.Key, context)
        )
        {
            return null;
        }

        var contextType = ConnectionNames.ContextType(operation, context);
        if (
            DevelopmentOnly.Covers(operation)
            || SampleProjects.Is(context.Compilation)
            || (address.IsThroughBuilder && SelectsMemoryMode(operation))
            || IsOneOfSeveral(operation, context.Options.Models, cancellationToken)
            || ((contextType ?? operation.EnclosingSymbol()?.ContainingType) is { } type && DatabaseFile.IsExpendable(type.Name))
        )
        {
            return null;
        }

        var name = contextType?.Name ?? ConnectionNames.NameOfConnection(operation, Server.SqlServer, address);
        var driver = isEmbedded ? ConnectionDriver.Embedded : ConnectionDriver.SqlClient;
        var displayName = name == Server.SqlServer.Name ? "The service" : name;
        var use = ConnectionTexts.UseOf(driver, displayName, address, [], context);
        var finding = ConnectionTexts.Judge(Rule, operation.NameLocation(), use, address, context);
        if (isEmbedded && contextType is not null && !ConnectionValues.KnownConnectionStrings(address, context).Any())
        {
            // An embedded provider always stores the data locally, even if the connection string is unknown.
            finding = Finding(operation.NameLocation(), DatabaseFile.Fix, name, "a local database file")
                .With("dependencyKind", "database")
                .With("configKey", address.Key) with
            {
                Connection = finding?.Connection,
            };
        }

        var files = ConnectionValues
            .KnownConnectionStrings(address, context)
            .Select(value => SqliteText.File(value.Text))
            .Distinct()
            .ToList();
        var path = files is [{ } only] ? only : "";
        return finding?.With("clientName", name).WithSeveralInstances("each has its own database file", path);
    }

    private static (AddressFact Address, bool IsEmbedded)? AddressOf(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var (owner, arguments) = operation switch
        {
            IInvocationOperation call => (call.TargetMethod.ContainingType.Name, call.Arguments),
            IObjectCreationOperation creation => (creation.Type?.Name, creation.Arguments),
            _ => default,
        };
        if (
            owner
            is "SqliteDbContextOptionsBuilderExtensions"
                or "SqliteServiceCollectionExtensions"
                or "SqliteConnection"
                or "LiteDatabase"
        )
        {
            return arguments.Argument("connectionString") is { Type.SpecialType: SpecialType.System_String } text
                ? (ValueFlow.ResolveAddress(text, context, cancellationToken), true)
                : null;
        }

        return ConnectionFacts.From(operation, context, cancellationToken) is { } fact && fact.Server == Server.SqlServer
            ? (fact.Address, false)
            : null;
    }

    private static bool SelectsMemoryMode(IOperation connection) =>
        connection
            .Root()
            .Descendants()
            .Any(mode => mode is IFieldReferenceOperation { Field: { Name: "Memory", ContainingType.Name: "SqliteOpenMode" } });

    /// <summary>Returns true if the enclosing type or top-level program also uses another database provider.</summary>
    private static bool IsOneOfSeveral(IOperation operation, LibraryModels models, CancellationToken cancellationToken)
    {
        var tree = operation.Syntax.SyntaxTree;
        var names = TreeNames.NamesInFile(tree, cancellationToken);
        var scope = (operation.Syntax.FirstAncestorOrSelf<TypeDeclarationSyntax>() ?? tree.GetRoot(cancellationToken)).Span;
        var own = operation is IInvocationOperation call ? call.TargetMethod.Name : operation.Type?.Name;
        return models
                .ContextProviders.Concat(EmbeddedProviders)
                .Where(p => p != own)
                .Any(p =>
                    names
                        .Calls(p)
                        .Any(c => scope.Contains(c.Span) && c != operation.Syntax && !c.Span.Contains(operation.Syntax.Span))
                )
            || models
                .DatabaseClients.Concat(EmbeddedClients)
                .Where(c => c != own)
                .Any(t => names.Creations(t).Any(c => scope.Contains(c.Span) && !operation.Syntax.Span.Contains(c.Span)));
    }
}
