using Microsoft.CodeAnalysis.Operations;
using SpofAnalyzers.Code;
using SpofAnalyzers.Connections;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Builds one edit that makes contexts or connections wait for their database.</summary>
internal sealed class FailoverEditor(DatabaseDriver driver, FixContext context)
{
    private const string Caution =
        "Calls wait during the first 30 s of an outage, also those that have a fallback. A command that is running when the server fails is not repeated.";
    private const string InterceptorType = "Microsoft.EntityFrameworkCore.Diagnostics.IDbConnectionInterceptor";

    private string? _unsafeReason;

    public HelperWriter Helpers { get; } = new(context);

    public CodeEdit CreateEdit(string title, IEnumerable<SourceChange> changes) =>
        new(title, Helpers.AddDeclarations(changes))
        {
            UnsafeReason = _unsafeReason ?? FailoverHazards.FindDeadline(context) ?? FailoverHazards.FindOptionalContext(context),
            Caution = Caution,
        };

    /// <summary>Adds the interceptor to the options that a call such as <c>UseNpgsql</c> or <c>AddNpgsql</c> configures.</summary>
    public IEnumerable<SourceChange> AddInterceptor(InvocationExpressionSyntax provider)
    {
        if (FindOpeningInterceptor() is { } other)
        {
            _unsafeReason = $"'{other.Name}' may prepare each connection, so it must run before the new interceptor.";
        }

        // The other connections of the program must be able to wait too. Only the verdict of this edit is used.
        var connections = new FailoverEditor(driver, context);
        connections.RetryAll(ConnectionOpenings.FindUnretried(driver.Server, context.Application, context.CancellationToken));
        _unsafeReason ??= connections._unsafeReason;

        var call = $"AddInterceptors(new {Helpers.Use(driver.Interceptor, provider)}())";
        if (context.GetOperation(provider) is not IInvocationOperation { Type.Name: "IServiceCollection" } registration)
        {
            return [TextEdits.AppendCall(provider, call), .. RetryBorrowedConnections(), .. RetryVersionDetection(provider)];
        }

        var callback = registration.Arguments.First(argument => argument.Parameter?.Name == "optionsAction");
        if (callback.ArgumentKind == ArgumentKind.DefaultValue)
        {
            var options = context.FindUnusedName("options", provider);
            return [TextEdits.Append(provider.ArgumentList.Arguments.Last(), $", optionsAction: {options} => {options}.{call}")];
        }

        return
            callback.Value
                is IDelegateCreationOperation { Target: IAnonymousFunctionOperation { Body.Operations: [var first, ..] } lambda }
            ? InsertBefore(first.Syntax, $"{lambda.Symbol.Parameters[0].Name}.{call};")
            : [];
    }

    /// <summary>Makes ADO.NET and Dapper calls open their connections with retries.</summary>
    public List<SourceChange> RetryAll(IEnumerable<ConnectionOpening> openings)
    {
        var changes = new List<SourceChange>();
        foreach (var opening in openings)
        {
            var own = Retry(opening).ToList();
            if (own.Count == 0)
            {
                _unsafeReason ??=
                    $"The call at {FixContext.FormatLocation(opening.Call)} would not wait, so an outage could fail only some writes of a request.";
            }

            changes.AddRange(own);
        }

        return changes;
    }

    private IEnumerable<SourceChange> Retry(ConnectionOpening opening)
    {
        var (call, receiver, isDataSource) = opening;
        if (call.Expression is MemberBindingExpressionSyntax)
        {
            return [];
        }

        var name = SyntaxNameIndex.GetSimpleName(call)!;
        var suffix = name.EndsWith("Async", StringComparison.Ordinal) ? "Async" : "";
        if (!name.StartsWith("Open", StringComparison.Ordinal))
        {
            // The command of a data source opens a connection that no code can reach.
            return isDataSource ? [] : WrapConnection(call, receiver);
        }

        var connection = isDataSource ? $"{receiver}.CreateConnection()" : $"{receiver}";
        var arguments = string.Join(
            ", ",
            call.ArgumentList.Arguments.Select(argument => $"{argument.Expression}").Prepend(connection)
        );
        var open = $"{Helpers.Use(driver.Failover, call)}.Open{suffix}({arguments})";
        if (call.Parent is not AwaitExpressionSyntax && context.GetTypeOf(call) is { Name: nameof(ValueTask) } task)
        {
            open = $"new {task.ToMinimalDisplayString(context.GetModel(call), call.SpanStart)}({open})";
        }

        return [TextEdits.Replace(call, open)];
    }

    /// <summary>Other libraries, such as Dapper.Contrib, choose their SQL dialect by the type of the connection.</summary>
    private IEnumerable<SourceChange> WrapConnection(InvocationExpressionSyntax call, ExpressionSyntax connection) =>
        IsDapperCommand(call)
            ? [TextEdits.Prepend(connection, $"{Helpers.Use(driver.Connection, call)}.Wrap("), TextEdits.Append(connection, ")")]
            : [];

    private bool IsDapperCommand(InvocationExpressionSyntax call)
    {
        if (context.GetOperation(call) is IInvocationOperation bound)
        {
            return context.Application.IsType(bound.TargetMethod.ContainingType, "Dapper.SqlMapper");
        }

        var name = SyntaxNameIndex.GetSimpleName(call)!;
        var imports = context
            .GetModel(call)
            .Compilation.SyntaxTrees.SelectMany(tree =>
                tree.GetRoot(context.CancellationToken).DescendantNodes(node => node is not TypeDeclarationSyntax)
            )
            .OfType<UsingDirectiveSyntax>()
            .Where(import => import.SyntaxTree == call.SyntaxTree || import.GlobalKeyword != default);
        return (name.StartsWith("Query", StringComparison.Ordinal) || name.StartsWith("Execute", StringComparison.Ordinal))
            && imports.Any(import => $"{import.Name}" is "Dapper" or "global::Dapper");
    }

    /// <summary>Pomelo's <c>ServerVersion.AutoDetect</c> connects while the options are built, before any interceptor runs.</summary>
    private IEnumerable<SourceChange> RetryVersionDetection(InvocationExpressionSyntax provider) =>
        from detection in ConnectionOpenings.FindVersionDetections(context.GetOperation(provider))
        let call = (InvocationExpressionSyntax)detection.Syntax
        select TextEdits.Replace(
            call,
            $"{Helpers.Use(driver.Failover, call)}.Read({call.ArgumentList.Arguments}, {call.Expression})"
        );

    /// <summary>Code that takes the connection of a context opens it without the interceptor.</summary>
    private IEnumerable<SourceChange> RetryBorrowedConnections() =>
        from opening in ConnectionOpenings.FindUnretried(driver.Server, context.Application, context.CancellationToken)
        let receiver = context.GetOperation(opening.Receiver)
        let origin = receiver is ILocalReferenceOperation local ? LocalWrites.GetSingleValue(local) : receiver
        where origin?.UnwrapConversions() is IInvocationOperation { TargetMethod.Name: "GetDbConnection" }
        let editor = new FailoverEditor(driver, context)
        from change in editor.Helpers.AddDeclarations(editor.Retry(opening))
        select change;

    private IEnumerable<SourceChange> InsertBefore(SyntaxNode node, string statement) =>
        TextEdits.InsertStatementBefore(node, statement, context.GetModel(node));

    /// <summary>Returns an interceptor that may set the address or the credentials of a connection, or null.</summary>
    public ITypeSymbol? FindOpeningInterceptor()
    {
        var (application, token) = (context.Application, context.CancellationToken);
        var declared =
            from mention in CallSearch.FindMentions("ConnectionEventData", application, token)
            let method = mention.FirstAncestorOrSelf<MethodDeclarationSyntax>()
            where method?.Identifier.ValueText is "ConnectionOpening" or "ConnectionOpeningAsync"
            select context.GetModel(method).GetDeclaredSymbol(method, token)!.ContainingType;
        var packaged =
            from call in CallSearch.FindCallsByName("AddInterceptors", application, token)
            from value in call.Arguments.SelectMany(argument => argument.Descendants())
            where
                value.Type is { DeclaringSyntaxReferences.IsEmpty: true } && application.IsOrInherits(value.Type, InterceptorType)
            select value.Type!;
        return packaged.Concat(declared).FirstOrDefault(type => !HelperWriter.IsHelper(type));
    }
}
