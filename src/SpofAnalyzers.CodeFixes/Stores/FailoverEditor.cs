using Microsoft.CodeAnalysis.Operations;
using SpofAnalyzers.Code;
using SpofAnalyzers.Connections;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Builds one edit that makes contexts or connections wait for their database.</summary>
internal sealed class FailoverEditor(DatabaseDriver driver, FixContext context)
{
    private const string Caution = "During an outage, calls wait up to 30 s. Opening a connection can cost another round trip.";
    private const string InterceptorType = "Microsoft.EntityFrameworkCore.Diagnostics.IDbConnectionInterceptor";

    private string? _unsafeReason;

    public HelperWriter Helpers { get; } = new(context);

    public CodeEdit CreateEdit(string title, IEnumerable<SourceChange> changes) =>
        new(title, Helpers.AddDeclarations(changes)) { UnsafeReason = _unsafeReason, Caution = Caution };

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
            return
            [
                TextEdits.AppendCall(provider, call),
                .. WaitBeforeBorrowedConnections(),
                .. WaitBeforeVersionDetection(provider),
            ];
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

    /// <summary>Inserts a wait before an ADO.NET or Dapper call.</summary>
    public IEnumerable<SourceChange> WaitBefore(ConnectionOpening opening)
    {
        if (!CanEvaluateEarly(opening.Receiver))
        {
            return [];
        }

        var helper = Helpers.Use(driver.Failover, opening.Call);
        var connection = opening.IsDataSource ? $"{opening.Receiver}.CreateConnection()" : $"{opening.Receiver}";
        var function = context.GetModel(opening.Call).GetEnclosingSymbol(opening.Call.SpanStart, context.CancellationToken);
        var isAsyncCall = SyntaxNameIndex.GetSimpleName(opening.Call)!.EndsWith("Async", StringComparison.Ordinal);

        if (
            opening.CreatesCommand
            && opening.Call.FirstAncestorOrSelf<BlockSyntax>()?.DescendantNodes().Any(node => node is CatchClauseSyntax) == true
        )
        {
            _unsafeReason =
                $"A connection timeout would be thrown before the try block that follows '{opening.Call.Expression}'.";
        }

        // A new await would move synchronous code to another thread, which a lock or a TransactionScope may not allow.
        if (function is IMethodSymbol { IsAsync: true } && (isAsyncCall || opening.CreatesCommand))
        {
            var token = opening
                .Call.ArgumentList.Arguments.Select(argument => argument.Expression)
                .Where(value => context.GetTypeOf(value)?.Name == nameof(CancellationToken) && CanEvaluateEarly(value));
            var arguments = string.Join(", ", token.Select(value => $"{value}").Prepend(connection));
            var suffix = opening.Call.Parent
                is MemberAccessExpressionSyntax
                {
                    Name.Identifier.ValueText: "ConfigureAwait",
                    Parent: InvocationExpressionSyntax configure
                }
                ? $".ConfigureAwait{configure.ArgumentList}"
                : "";
            return InsertBefore(opening.Call, $"await {helper}.WaitAsync({arguments}){suffix};");
        }

        if (isAsyncCall)
        {
            _unsafeReason = $"The caller of '{opening.Call.Expression}' is not async, so its wait would block a thread.";
        }

        return InsertBefore(opening.Call, $"{helper}.Wait({connection});");
    }

    /// <summary>Code that takes the connection of a context opens it without the interceptor.</summary>
    private IEnumerable<SourceChange> WaitBeforeBorrowedConnections() =>
        from opening in ConnectionOpenings.FindUnretried(driver.Server, context.Application, context.CancellationToken)
        let receiver = context.GetOperation(opening.Receiver)
        let origin = receiver is ILocalReferenceOperation local ? LocalWrites.GetSingleValue(local) : receiver
        where origin?.UnwrapConversions() is IInvocationOperation { TargetMethod.Name: "GetDbConnection" }
        let editor = new FailoverEditor(driver, context)
        let changes = editor.Helpers.AddDeclarations(editor.WaitBefore(opening))
        where editor._unsafeReason is null
        from change in changes
        select change;

    /// <summary>Pomelo's <c>ServerVersion.AutoDetect</c> connects while the options are built, before any interceptor runs.</summary>
    private IEnumerable<SourceChange> WaitBeforeVersionDetection(InvocationExpressionSyntax provider) =>
        from detection in ConnectionOpenings.FindVersionDetections(context.GetOperation(provider))
        let text = detection.Arguments[0].Value
        where text.Type?.SpecialType == SpecialType.System_String && CanEvaluateEarly(text.Syntax)
        let connection = $"new {context.FormatType(driver.ConnectionType, provider)}({text.Syntax})"
        from change in InsertBefore(detection.Syntax, $"{Helpers.Use(driver.Failover, provider)}.Wait({connection});")
        select change;

    private IEnumerable<SourceChange> InsertBefore(SyntaxNode node, string statement) =>
        TextEdits.InsertStatementBefore(node, statement, context.GetModel(node));

    /// <summary>Returns true if an expression has no side effect, and no condition in its statement guards it against null.</summary>
    private bool CanEvaluateEarly(SyntaxNode expression)
    {
        var isConditional = expression
            .Ancestors()
            .TakeWhile(node => node is not (StatementSyntax or LambdaExpressionSyntax))
            .Any(node =>
                node is ConditionalExpressionSyntax or SwitchExpressionSyntax
                || (node is BinaryExpressionSyntax binary && binary.Right.Contains(expression))
            );
        var value = context.GetOperation(
            expression is PostfixUnaryExpressionSyntax suppression ? suppression.Operand : expression
        );
        return !isConditional && value is not null && value.DescendantsAndSelf().All(HasNoSideEffect);
    }

    private static bool HasNoSideEffect(IOperation operation) =>
        operation switch
        {
            IPropertyReferenceOperation { Property: var property } => property.ContainingType.IsInNamespace("Microsoft")
                || property.ContainingType.IsInNamespace("System")
                || property
                    .ContainingType.GetMembers()
                    .OfType<IFieldSymbol>()
                    .Any(field => field.AssociatedSymbol?.Name == property.Name),
            IInvocationOperation { TargetMethod: { Name: "GetConnectionString" or "GetDbConnection" } method } =>
                method.ContainingType.IsInNamespace("Microsoft"),
            _ => operation
                is ILocalReferenceOperation
                    or IParameterReferenceOperation
                    or IFieldReferenceOperation
                    or IInstanceReferenceOperation
                    or ILiteralOperation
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
