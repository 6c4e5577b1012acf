using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.Operations;
using Spof.Libraries;
using SpofAnalyzers.Code;
using SpofAnalyzers.Connections;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Builds one edit that makes contexts or connections wait for their database.</summary>
internal sealed class FailoverEditor(DatabaseDriver driver, FixContext context)
{
    /// <summary>A name that a class must have to be reused, because one without a deadline can wait for minutes.</summary>
    private const string Deadline = nameof(Deadline);
    private const string InterceptorType = "Microsoft.EntityFrameworkCore.Diagnostics.IDbConnectionInterceptor";

    private string? _unsafeReason;

    public HelperWriter Helpers { get; } = new(context);

    private string Caution =>
        $"Calls and health checks, also those that have a fallback, try to connect for {driver.DeadlineSeconds} s, and then finish their last attempt. "
        + "A command that is running when the server fails is not repeated.";

    public CodeEdit CreateEdit(string title, IEnumerable<SourceChange> changes) =>
        Helpers.Complete(new(title, [.. changes]) { UnsafeReason = _unsafeReason, Caution = Caution });

    /// <summary>Adds the interceptor to the options that a call such as <c>UseNpgsql</c> or <c>AddNpgsql</c> configures.</summary>
    public IEnumerable<SourceChange> AddInterceptor(InvocationExpressionSyntax provider)
    {
        if (FindOpeningInterceptor(context) is { } other)
        {
            _unsafeReason = $"'{other.Name}' may prepare each connection, so it must run before the new interceptor.";
        }

        if (driver.Server == Server.PostgreSql && TurnsPoolingOff())
        {
            _unsafeReason = "A connection string turns pooling off, so each opening would connect twice.";
        }

        var interceptor = Helpers.Use(driver.GetInterceptor(context), provider, "ConnectionOpeningAsync", Deadline);
        var call = $"AddInterceptors(new {interceptor}())";
        if (context.GetOperation(provider) is not IInvocationOperation { Type.Name: "IServiceCollection" } registration)
        {
            // Pomelo's ServerVersion.AutoDetect connects while the options are built.
            var detections = ConnectionOpenings
                .FindVersionDetections(context.GetOperation(provider))
                .Select(detection => TextEdits.Replace(detection.Syntax, $"{interceptor}.Detect(() => {detection.Syntax})"));
            return [TextEdits.AppendCall(provider, call), .. RetryBorrowedConnections(), .. detections];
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
            ? TextEdits.InsertStatementBefore(
                first.Syntax,
                $"{lambda.Symbol.Parameters[0].Name}.{call};",
                context.GetModel(provider)
            )
            : [];
    }

    /// <summary>Makes ADO.NET and Dapper calls open their connections with retries.</summary>
    public IEnumerable<SourceChange> RetryAll()
    {
        var openings = FindOpenings().Where(opening => opening.Call.Expression is MemberAccessExpressionSyntax).ToList();
        return openings.SelectMany(opening =>
            SyntaxNameIndex.GetSimpleName(opening.Call)!.StartsWith("Open", StringComparison.Ordinal)
                ? [RetryOpening(opening)]
                : OpenBeforeCommand(opening, openings)
        );
    }

    private bool TurnsPoolingOff() =>
        context
            .Solution.Projects.SelectMany(project => project.AdditionalDocuments)
            .Any(file => Regex.IsMatch(ProjectFiles.Read(file), @"Pooling\s*=\s*false", RegexOptions.IgnoreCase));

    private IEnumerable<ConnectionOpening> FindOpenings() =>
        ConnectionOpenings.FindUnretried(driver.Server, context.Application, context.CancellationToken);

    private static bool IsAsync(InvocationExpressionSyntax call) =>
        SyntaxNameIndex.GetSimpleName(call)!.EndsWith("Async", StringComparison.Ordinal);

    private string FormatOpen(string suffix, IEnumerable<string> arguments, SyntaxNode node) =>
        $"{Helpers.Use(driver.GetRetries(context), node, " OpenAsync<T>(", Deadline)}.Open{suffix}({string.Join(", ", arguments)})";

    private Replacement RetryOpening(ConnectionOpening opening)
    {
        var (call, receiver, isDataSource) = opening;
        var arguments = call.ArgumentList.Arguments.Select(argument => $"{argument.Expression}");
        var open = FormatOpen(
            IsAsync(call) ? "Async" : "",
            arguments.Prepend(isDataSource ? $"{receiver}.CreateConnection()" : $"{receiver}"),
            call
        );
        if (call.Parent is not AwaitExpressionSyntax && context.GetTypeOf(call) is { Name: nameof(ValueTask) } task)
        {
            open = $"new {task.ToMinimalDisplayString(context.GetModel(call), call.SpanStart)}({open})";
        }

        return TextEdits.Replace(call, open);
    }

    /// <summary>
    /// Opens a connection that Dapper would open and close for each command. It then stays open, so it must be a local variable
    /// that is disposed, that only runs commands, and that no later transaction scope must enlist.
    /// </summary>
    private IEnumerable<SourceChange> OpenBeforeCommand(ConnectionOpening command, List<ConnectionOpening> all)
    {
        var call = command.Call;
        if (context.GetOperation(command.Receiver) is not ILocalReferenceOperation { Local.IsUsing: true } connection)
        {
            return [];
        }

        var function = connection.GetEnclosingFunction().Syntax;
        var uses = function.DescendantNodes().OfType<IdentifierNameSyntax>().ToLookup(name => name.Identifier.ValueText);
        var commands = all.Where(other => function.Contains(other.Call) && $"{other.Receiver}" == connection.Local.Name).ToList();
        var isOpenedEarlier = commands.Exists(other =>
            other.Call.SpanStart < call.SpanStart
            && other.Call.FirstAncestorOrSelf<StatementSyntax>()?.Parent is BlockSyntax block
            && block.Contains(call)
        );
        if (isOpenedEarlier || uses[connection.Local.Name].Count() > commands.Count || uses.Contains("TransactionScope"))
        {
            return [];
        }

        // Dapper casts the connection in the same way.
        var argument =
            connection.Type!.TypeKind == TypeKind.Interface
                ? $"({context.FormatType("System.Data.Common.DbConnection", call)}){command.Receiver}"
                : $"{command.Receiver}";
        var open =
            IsAsync(call) && connection.GetEnclosingSymbol() is IMethodSymbol { IsAsync: true }
                ? $"await {FormatOpen("Async", [argument], call)};"
                : $"{FormatOpen("", [$"{command.Receiver}"], call)};";
        return TextEdits.InsertStatementBefore(call, open, context.GetModel(call));
    }

    /// <summary>Code that takes the connection of a context opens it without the interceptor, unless it lets the context do so.</summary>
    private IEnumerable<SourceChange> RetryBorrowedConnections() =>
        from opening in FindOpenings()
        where SyntaxNameIndex.GetSimpleName(opening.Call) is "Open" or "OpenAsync"
        let receiver = context.GetOperation(opening.Receiver)
        let origin = receiver is ILocalReferenceOperation local ? LocalWrites.GetSingleValue(local) : receiver
        let getter = origin?.UnwrapConversions() as IInvocationOperation
        where getter?.TargetMethod.Name == "GetDbConnection"
        let name = IsAsync(opening.Call) ? "OpenConnectionAsync" : "OpenConnection"
        select TextEdits.Replace(opening.Call.Expression, $"{getter.GetReceiver()!.Syntax}.{name}");

    /// <summary>Returns an interceptor that may set the address or the credentials of a connection, or null.</summary>
    public static ITypeSymbol? FindOpeningInterceptor(FixContext context)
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
        return packaged
            .Concat(declared)
            .FirstOrDefault(type => !ConnectionOpenings.IsRetryingInterceptor(type, application, token));
    }
}
