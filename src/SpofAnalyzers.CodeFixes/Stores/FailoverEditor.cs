using Microsoft.CodeAnalysis.Operations;
using SpofAnalyzers.Code;
using SpofAnalyzers.Connections;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Builds one edit that makes contexts or connections wait for their database.</summary>
internal sealed class FailoverEditor(DatabaseDriver driver, FixContext context)
{
    private const string Caution =
        "During an outage, calls wait up to 30 s. A command that is running when the server fails is not repeated.";
    private const string InterceptorType = "Microsoft.EntityFrameworkCore.Diagnostics.IDbConnectionInterceptor";

    private string? _unsafeReason;

    public HelperWriter Helpers { get; } = new(context);

    public CodeEdit CreateEdit(string title, IEnumerable<SourceChange> changes) =>
        new(title, Helpers.AddDeclarations(changes))
        {
            UnsafeReason = _unsafeReason ?? FailoverHazards.FindDeadline(context),
            Caution = Caution,
        };

    /// <summary>Adds the interceptor to the options that a call such as <c>UseNpgsql</c> or <c>AddNpgsql</c> configures.</summary>
    public IEnumerable<SourceChange> AddInterceptor(InvocationExpressionSyntax provider)
    {
        if (FindOpeningInterceptor() is { } other)
        {
            _unsafeReason = $"'{other.Name}' may prepare each connection, so it must run before the new interceptor.";
        }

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

    /// <summary>Makes an ADO.NET or Dapper call open its connection with retries.</summary>
    public IEnumerable<SourceChange> Retry(ConnectionOpening opening)
    {
        var (call, receiver, isDataSource) = opening;
        var name = SyntaxNameIndex.GetSimpleName(call)!;
        var suffix = name.EndsWith("Async", StringComparison.Ordinal) ? "Async" : "";
        if (!name.StartsWith("Open", StringComparison.Ordinal))
        {
            // The command of a data source opens a connection that no code can reach.
            return isDataSource ? [] : WrapCommand(call, receiver, suffix);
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

    private IEnumerable<SourceChange> WrapCommand(InvocationExpressionSyntax call, ExpressionSyntax connection, string suffix)
    {
        if (!CanEvaluateTwice(connection))
        {
            return [];
        }

        var operation = context.GetOperation(call);
        _unsafeReason ??= FailoverHazards.FindInCommand(call, connection, context);

        // Dapper takes its token from a CommandDefinition.
        var values = operation
            .Descendants()
            .SelectMany(value =>
                value is ILocalReferenceOperation { Type.Name: "CommandDefinition" } local
                    ? LocalWrites.GetSingleValue(local).Descendants()
                    : [value]
            );
        var token = values.FirstOrDefault(value =>
            value is { IsImplicit: false, Type.Name: nameof(CancellationToken) } && CanEvaluateTwice(value.Syntax)
        );
        return
        [
            TextEdits.Prepend(call, $"{Helpers.Use(driver.Command, call)}.Run{suffix}({connection}, () => "),
            TextEdits.Append(call, token is null || suffix == "" ? ")" : $", {token.Syntax})"),
        ];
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
        let changes = editor.Helpers.AddDeclarations(editor.Retry(opening))
        where editor._unsafeReason is null
        from change in changes
        select change;

    private IEnumerable<SourceChange> InsertBefore(SyntaxNode node, string statement) =>
        TextEdits.InsertStatementBefore(node, statement, context.GetModel(node));

    private bool CanEvaluateTwice(SyntaxNode expression) =>
        context.GetOperation(expression) is { } value && value.DescendantsAndSelf().All(HasNoSideEffect);

    private static bool HasNoSideEffect(IOperation operation) =>
        operation switch
        {
            IPropertyReferenceOperation { Property: var property } => property.ContainingType.IsInNamespace("Microsoft")
                || property.ContainingType.IsInNamespace("System")
                || property
                    .ContainingType.GetMembers()
                    .OfType<IFieldSymbol>()
                    .Any(field => field.AssociatedSymbol?.Name == property.Name),
            IInvocationOperation { TargetMethod: { Name: "GetDbConnection" } method } => method.ContainingType.IsInNamespace(
                "Microsoft"
            ),
            _ => operation
                is ILocalReferenceOperation
                    or IParameterReferenceOperation
                    or IFieldReferenceOperation
                    or IInstanceReferenceOperation
                    or IArgumentOperation
                    or IConversionOperation,
        };

    /// <summary>Returns an interceptor that may set the address or the credentials of a connection, or null.</summary>
    private ITypeSymbol? FindOpeningInterceptor()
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
