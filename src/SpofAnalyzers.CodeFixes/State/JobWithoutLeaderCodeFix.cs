using Microsoft.CodeAnalysis.Operations;
using Spof.Shared;
using SpofAnalyzers.Code;
using SpofAnalyzers.Search;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF4009 by letting each tick claim its period in the database of the program.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(JobWithoutLeaderCodeFix))]
public sealed class JobWithoutLeaderCodeFix() : SpofCodeFix(RuleIds.JobWithoutLeader)
{
    private const string Definition =
        "CREATE TABLE job_leases (job varchar(190) PRIMARY KEY, started bigint NOT NULL, expires bigint NOT NULL)";

    private protected override ValueTask<CodeEdit?> CreateEditAsync(FixContext context) => new(CreateEdit(context));

    private static CodeEdit? CreateEdit(FixContext context)
    {
        if (context.Node is not ClassDeclarationSyntax type)
        {
            return null;
        }

        if (SharedDatabase.Find(context) is not { } database)
        {
            return SharedDatabase.DescribeChoice(context) is { } choice
                ? CodeEdit.Refuse($"{choice} Claim each period in one of them.")
                : null;
        }

        if (type.DescendantNodes().Select(node => FindTick(node, context)).OfType<Tick>().ToList() is not [var tick])
        {
            return CodeEdit.Refuse(
                "Run it in one PeriodicTimer loop without 'break' or 'return', so that each period can be claimed."
            );
        }

        if (FindReasonAgainstLease(type, tick, context) is { } reason)
        {
            return CodeEdit.Refuse(reason);
        }

        if (
            ConfigurationAccessGenerator.FindVariable(tick.Work, context.Model, service =>
                service?.Name is "IServiceScopeFactory" or "IServiceProvider"
            )
            is not { } scopes
        )
        {
            return CodeEdit.Refuse(
                $"Inject IServiceScopeFactory into {type.Identifier.ValueText}, so that it can claim each period in the database."
            );
        }

        var helpers = new HelperWriter(context);
        var lease = CodeSnippets.FindUnusedLocalName("lease", type);
        var job = SymbolDisplay.FormatLiteral(
            $"{context.Model.Compilation.AssemblyName}.{type.Identifier.ValueText}",
            quote: true
        );
        string[] skip = tick.Delay is null ? [tick.Exit] : [$"{tick.Delay}", tick.Exit];
        List<SourceChange> changes =
        [
            TextEdits.InsertLinesBefore(
                tick.Work,
                [
                    $"using var {lease} = {helpers.Use(CreateLease(database), tick.Work)}.TryClaim({scopes}.CreateScope, {job}, {tick.Period});",
                    $"if ({lease} is null)",
                    "{",
                    .. skip.Select(line => $"    {line}"),
                    "}",
                ]
            ),
        ];
        if (tick.Delay is not null)
        {
            changes.Add(TextEdits.InsertLinesBefore(tick.Delay, $"{lease}.Dispose();"));
        }

        return new($"Run {type.Identifier.ValueText} once per period on any instance", helpers.AddDeclarations(changes))
        {
            UnsafeReason =
                $"The job must not work on the memory or files of its own instance. {SharedDatabase.DescribeSchemaChange(Definition)}",
            Caution =
                "A tick is skipped while the database is unavailable. A job that runs at startup still does, unless it ran in the last 10 minutes.",
        };
    }

    private static string? FindReasonAgainstLease(ClassDeclarationSyntax type, Tick tick, FixContext context)
    {
        var creations = CallSearch
            .FindMentions(type.Identifier.ValueText, context.Application, context.CancellationToken)
            .Where(IsCreation)
            .ToList();
        if (type.Arity > 0 || creations.Count > 1 || creations.Exists(creation => creation.Ancestors().Any(IsLoop)))
        {
            return "The program may run several objects of this class. Claim each period in the database under a name for each.";
        }

        return FindRememberedVariable(type, tick, context) is { } variable
            ? $"It remembers '{variable.Name}' between runs, which another instance would not know. Store that in the database first."
            : null;

        static bool IsLoop(SyntaxNode node) => node is ForStatementSyntax or CommonForEachStatementSyntax or WhileStatementSyntax;

        static bool IsCreation(SyntaxNode name) =>
            name.Parent is ObjectCreationExpressionSyntax
            || name.Parent?.Parent is GenericNameSyntax { Identifier.ValueText: "CreateInstance" };
    }

    /// <summary>Returns a field of the job, or a variable outside its loop, that a run assigns and reads.</summary>
    private static ISymbol? FindRememberedVariable(ClassDeclarationSyntax type, Tick tick, FixContext context)
    {
        var run = context.GetOperation(tick.Work.Parent!)!;
        var operations = Callees
            .Get(context.Application)
            .Search([run], Callees.GetCalls, context.CancellationToken)
            .GetNodes()
            .Where(body => type.Contains(body.Syntax))
            .SelectMany(body => body.Descendants());
        var uses = operations.Where(use => GetVariable(use) is not null).ToLookup(GetVariable, SymbolEqualityComparer.Default);
        return uses.FirstOrDefault(use => use.Any(IsAssigned) && !use.All(IsAssigned))?.Key;

        static bool IsAssigned(IOperation use) => use.Parent is ISimpleAssignmentOperation assignment && assignment.Target == use;

        ISymbol? GetVariable(IOperation use) =>
            use switch
            {
                IMemberReferenceOperation { Member: var member and (IFieldSymbol or IPropertySymbol) }
                    when member.DeclaringSyntaxReferences.Any(field =>
                        field.SyntaxTree == type.SyntaxTree && type.Span.Contains(field.Span)
                    ) => member,
                ILocalReferenceOperation { Local: var local }
                    when run.Syntax.Contains(use.Syntax) && !run.Syntax.Span.Contains(local.Locations[0].SourceSpan) => local,
                _ => null,
            };
    }

    private static HelperClass CreateLease(SharedDatabase database) =>
        database.Table with
        {
            Name = "JobLease",
            Template = "JobLease",
            Usings =
            [
                "System",
                "System.Diagnostics",
                "System.Threading",
                SharedDatabase.ServicesNamespace,
                "Microsoft.Extensions.Logging",
            ],
            Values = [("Definition", Definition)],
            Dependency = database.Table,
        };

    private static Tick? FindTick(SyntaxNode node, FixContext context) =>
        node switch
        {
            WhileStatementSyntax or DoStatementSyntax when context.GetOperation(node) is IWhileLoopOperation loop => FindLoopTick(
                loop,
                context
            ),
            BaseObjectCreationExpressionSyntax when context.GetOperation(node) is IObjectCreationOperation timer =>
                FindCallbackTick(timer, context),
            _ => null,
        };

    private static Tick? FindLoopTick(IWhileLoopOperation loop, FixContext context)
    {
        // A loop that can end by itself retries or drains something, and a nested one is not the whole job.
        var jumps = loop
            .Body.GetOperationsInSameFunction()
            .Where(step =>
                step is IReturnOperation || (step is IBranchOperation branch && branch.GetCorrespondingOperation() == loop)
            )
            .Where(step => !step.GetAncestors().OfType<ICatchClauseOperation>().Any())
            .ToList();
        if (
            loop is not { Body: IBlockOperation { IsImplicit: false, Operations: [var first, ..] statements } }
            || loop.IsInLoop()
            || jumps.Exists(jump => jump is not IBranchOperation { BranchKind: BranchKind.Continue })
        )
        {
            return null;
        }

        if (FindPeriod(loop.Condition!, loop, context) is { } timerPeriod)
        {
            return new(first.Syntax, timerPeriod, "continue;");
        }

        if (statements.Length > 1 && FindPeriod(first, loop, context) is { } leadingPeriod)
        {
            return new(statements[1].Syntax, leadingPeriod, "continue;");
        }

        return statements is [_, .., var last] && jumps.Count == 0 && FindPeriod(last, loop, context) is { } period
            ? new(first.Syntax, period, "continue;", last.Syntax)
            : null;
    }

    private static Tick? FindCallbackTick(IObjectCreationOperation timer, FixContext context) =>
        context.Application.IsType(timer.Type, "System.Threading.Timer")
        && timer.Arguments is [var callback, _, _, var period]
        && SourceOperations
            .Get(context.Application)
            .GetDelegateBody(callback.Value, context.CancellationToken)
            ?.DescendantsAndSelf()
            .OfType<IBlockOperation>()
            .FirstOrDefault()
            is { Syntax: BlockSyntax { Statements: [var first, ..] } } body
        && first.SyntaxTree == timer.Syntax.SyntaxTree
        && FormatPeriod(period.Value, body, context) is { } text
            ? new(first, text, "return;")
            : null;

    /// <summary>Returns the period for which a condition or a statement waits; null if it does not wait for a fixed time.</summary>
    private static string? FindPeriod(IOperation code, IOperation loop, FixContext context) =>
        code.UnwrapConversionsAndAwaits() switch
        {
            IExpressionStatementOperation statement => FindPeriod(statement.Operation, loop, context),
            IBinaryOperation { OperatorKind: BinaryOperatorKind.ConditionalAnd } both => FindPeriod(
                both.LeftOperand,
                loop,
                context
            ) ?? FindPeriod(both.RightOperand, loop, context),
            IInvocationOperation
            {
                TargetMethod: { Name: "WaitForNextTickAsync", ContainingType.Name: "PeriodicTimer" },
                Instance: { } timer
            } when FixContext.TargetsDotNet(context.Document.Project, 8) => $"{timer.Syntax}.Period",
            IInvocationOperation { TargetMethod: { Name: "Delay", ContainingType.Name: "Task" }, Arguments: [var delay, ..] } =>
                FormatPeriod(delay.Value, loop, context),
            _ => null,
        };

    private static string? FormatPeriod(IOperation period, IOperation work, FixContext context)
    {
        var varies = period
            .DescendantsAndSelf()
            .Any(part =>
                part switch
                {
                    IInvocationOperation call => call.TargetMethod.ContainingType.Name != nameof(TimeSpan),
                    ILocalReferenceOperation local => LocalWrites.GetSingleValue(local) is not { } value
                        || work.Syntax.Contains(value.Syntax),
                    IMemberReferenceOperation use => use.Member.ContainingType.Name
                        is nameof(DateTime)
                            or nameof(DateTimeOffset)
                            or nameof(Timeout),
                    _ => false,
                }
            );
        if (varies)
        {
            return null;
        }

        return period.Type?.Name == nameof(TimeSpan)
            ? $"{period.Syntax}"
            : $"{context.FormatType("System.TimeSpan", period.Syntax)}.FromMilliseconds({period.Syntax})";
    }

    /// <summary>One run of a periodic job.</summary>
    /// <param name="Work">Its first statement.</param>
    /// <param name="Period">The <see cref="TimeSpan"/> expression of its period.</param>
    /// <param name="Exit">The statement that skips it.</param>
    /// <param name="Delay">The statement that waits after it, which a skipped run must also execute; null if there is none.</param>
    private sealed record Tick(SyntaxNode Work, string Period, string Exit, SyntaxNode? Delay = null);
}
