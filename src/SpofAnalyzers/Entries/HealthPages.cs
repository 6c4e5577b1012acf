using SpofAnalyzers.Health;

namespace SpofAnalyzers.Entries;

/// <summary>Pages that tell whether the program is well, with the checks that their filter lets through.</summary>
internal sealed class HealthPages(ProgramCode code, EntryWork work) : IEntrySource
{
    private const string Switch = "DisableHealthChecks";

    public IEnumerable<Entry> Find()
    {
        foreach (
            var call in HealthMappings.Names.SelectMany(code.Declared.CallsNamed).Where(c => c.ArgumentList.Arguments.Count > 0)
        )
        {
            var frame = work.FrameOf(call);
            var path = RouteText.TextOf(call.ArgumentList.Arguments[0].Expression, frame, code)
                ?? (code.Calls.Find(call, frame).Bodies.Length == 0 ? "{path}" : null);
            if (path is not null && new Reachability(code, frame).MayRun(call))
            {
                var filter = new HealthFilter(call, code, work);
                var checks = Checks().Where(c => filter.CanFailBy(c) != false).ToArray();
                var isSure = checks.ToLookup(c =>
                    filter.CanFailBy(c) == true && code.Choices.OfSetup(c) is null && IsAddressKnown(c)
                );
                var prefix = call.Expression is MemberAccessExpressionSyntax { Expression: var group }
                    ? RouteGroups.PrefixOf(RouteGroups.ChainsTo(group, code)[0], code)
                    : "";
                yield return new Entry(
                    EntryForm.Health,
                    "GET " + RouteText.Join(prefix, path),
                    call,
                    [.. checks.SelectMany(WorkOf)]
                )
                {
                    Asks = [.. isSure[true].SelectMany(AskedBy).Distinct()],
                    AsksByIntegration =
                    [
                        .. checks
                            .Where(IsLeftToSettings)
                            .SelectMany(AskedBy)
                            .Except(checks.Where(c => !IsLeftToSettings(c)).SelectMany(AskedBy)),
                    ],
                    MayAsk = [.. isSure[false].SelectMany(AskedBy)],
                    Doubt = isSure[false].SelectMany(WorkOf).Any()
                        ? "the health checks that the endpoint runs could not be determined"
                        : null,
                };
            }
        }
    }

    /// <summary>The calls that add a check: those behind <c>AddHealthChecks()</c>, and of buses and integrations that add one by themselves.</summary>
    private IEnumerable<InvocationExpressionSyntax> Checks() =>
        from call in code
            .Declared.CallsNamed("AddHealthChecks")
            .SelectMany(After)
            .Concat(code.Models.ImplicitHealthChecks.Keys.SelectMany(code.Declared.CallsNamed))
            .Concat(
                code.Models.IntegrationHealthChecks.SelectMany(code.Declared.CallsNamed)
                    .Where(added => !NamedSettings.IsSwitchedOn(added.ArgumentList, Switch))
            )
        where new Reachability(code, work.FrameOf(call)).MayRun(call)
        select call;

    private bool IsLeftToSettings(InvocationExpressionSyntax check) =>
        code.Models.IntegrationHealthChecks.Contains(TreeNames.NameOf(check))
        && NamedSettings.Assigned(check.ArgumentList, Switch) is null;

    /// <summary>What is called on the result of a call, in one chain or on the variable that keeps it.</summary>
    private IEnumerable<InvocationExpressionSyntax> After(InvocationExpressionSyntax start)
    {
        var chain = start.Ancestors().TakeWhile(a => a is MemberAccessExpressionSyntax or InvocationExpressionSyntax).ToArray();
        var kept = chain.DefaultIfEmpty(start).Last().Parent
            is EqualsValueClauseSyntax { Parent: VariableDeclaratorSyntax { Identifier.ValueText: var name } variable }
            ? Declarations
                .MemberAround(variable)
                .DescendantNodes()
                .OfType<IdentifierNameSyntax>()
                .Where(n =>
                    n.Identifier.ValueText == name
                    && n.Parent is MemberAccessExpressionSyntax access
                    && access.Expression == n
                    && code.Locals.Find(name, n) == variable
                )
            : [];
        return chain
            .Concat(
                kept.SelectMany(n =>
                    n.Ancestors().TakeWhile(a => a is MemberAccessExpressionSyntax or InvocationExpressionSyntax)
                )
            )
            .OfType<InvocationExpressionSyntax>()
            .Where(call => TreeNames.NameOf(call) is not null);
    }

    private IEnumerable<string> AskedBy(InvocationExpressionSyntax check)
    {
        var name = TreeNames.NameOf(check)!;
        return code.Models.HealthChecks.TryGetValue(name, out var server)
                ? code.Clients.Addressed(server.Name, check.ArgumentList)
            : code.Models.ImplicitHealthChecks.ContainsKey(name) ? code.Clients.Brokers
            : name == "AddDbContextCheck" || code.Models.Enriching.ContainsKey(name) ? TypeOf(check)?.Client?.Split('|') ?? []
            : code.Models.IntegrationHealthChecks.Contains(name)
                ? code
                    .Clients.All.Where(d =>
                        d.IsOfIntegration
                        && d.MadeAt.SourceTree == check.SyntaxTree
                        && check.Expression.Span.Contains(d.MadeAt.SourceSpan)
                    )
                    .Select(d => d.Id)
            : [];
    }

    private IEnumerable<Work> WorkOf(InvocationExpressionSyntax check) =>
        TreeNames.NameOf(check) is "AddCheck" or "AddTypeActivatedCheck" && TypeOf(check) is { } type
            ? work.OfMethods(type, "CheckHealthAsync")
            : [];

    private CodeType? TypeOf(InvocationExpressionSyntax check) =>
        RegistrationReader.TypeArgumentsOf(check)?.Arguments.FirstOrDefault() is { } written
            ? code.Types.Read(written, work.FrameOf(check).Arguments)
            : null;

    /// <summary>A check of a store means the only such store; one of a URL may ask anybody.</summary>
    private bool IsAddressKnown(InvocationExpressionSyntax check) =>
        code.Clients.Addressed(null, check.ArgumentList).Intersect(AskedBy(check)).Any()
        || !code.Models.HealthChecks.TryGetValue(TreeNames.NameOf(check)!, out var server)
        || (
            !server.IsWeb
            && code.Clients.All.Where(d => d.Server == server.Name).Select(d => d.Addresses.FirstOrDefault()).Distinct().Count()
                == 1
        );
}
