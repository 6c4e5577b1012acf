using System.Globalization;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Code.Entries;
using SpofAnalyzers.Code;
using SpofAnalyzers.Flow;
using SpofAnalyzers.Rules;

namespace Spof.Code.Mapping;

/// <summary>
/// Converts the findings that apply only in some deployments, for example with several replicas. They are decided later, when
/// the code is matched to its infrastructure.
/// </summary>
/// <param name="context">The analyzed project.</param>
/// <param name="cancellationToken">Cancels the evaluation of startup code.</param>
internal sealed class DeploymentDependentFindingMapper(FactContext context, CancellationToken cancellationToken)
{
    private const int MaxCases = 16;

    /// <summary>Returns null if the finding does not depend on the deployment.</summary>
    public DeferredFinding? ToDeferredFinding(RuleFinding finding, CodeFinding mapped)
    {
        if (finding is { Protection: null, Connection: null, MultiReplicaImpact: null })
        {
            return null;
        }

        var deferred = new DeferredFinding(mapped)
        {
            WithSeveralInstances = finding.MultiReplicaImpact?.Consequence,
            SharedPath = finding.MultiReplicaImpact?.Path,
        };
        if (finding.Protection is { } protection)
        {
            var at = EvidenceMapper.ToEvidence(protection.Calls[0].GetLocation())!.At;
            return deferred with
            {
                Finding = mapped with { Fix = $"Make production run the call at {at.Path}:{at.Line}, which prevents this." },
                IsPreventedByCode = true,
                CasesByProgram = FindSafeCases(protection),
            };
        }

        var node = finding.Location.SourceTree!.GetRoot(cancellationToken).FindNode(finding.Location.SourceSpan);
        var isInBranch = RegistrationConditions.IsConditional(node);
        return deferred with
        {
            IsInBranch = isInBranch,
            CasesByProgram = isInBranch || node is TypeDeclarationSyntax ? FindSelectingCases(node) : [],
            Connection = CreateDeferredConnection(finding),
        };
    }

    private static DeferredConnection? CreateDeferredConnection(RuleFinding finding)
    {
        if (finding.Connection is not var (use, address))
        {
            return null;
        }

        return new DeferredConnection(
            AddressMapper.ToCodeAddress(address),
            use.Driver.ToString(),
            use.Name,
            [.. use.Options],
            [.. use.ExemptHosts],
            finding.Rule.MessageFormat.ToString(CultureInfo.InvariantCulture)
        );
    }

    /// <summary>Returns the programs that reference the project, or else the project itself.</summary>
    private IEnumerable<(string Name, StartupConditions Startup)> GetPrograms() =>
        context
            .Sources.ReferencingCompilations.Prepend(context.Compilation)
            .Where(project => project.Options.OutputKind != OutputKind.DynamicallyLinkedLibrary)
            .DefaultIfEmpty(context.Compilation)
            .DistinctBy(program => program.Assembly.Name)
            .Select(program => (program.Assembly.Name, StartupConditions.Get(program, cancellationToken)));

    /// <summary>Returns the programs in which one combination of settings selects a call or a hosted service.</summary>
    private Dictionary<string, ImmutableArray<ConditionCase>> FindSelectingCases(SyntaxNode node) =>
        GetPrograms()
            .Select(program => (program.Name, Cases: ToCases(program.Startup.Find(node) ?? Condition.True, isCertain: true)))
            .Where(program => program.Cases is [{ When: not null }])
            .ToDictionary();

    private Dictionary<string, ImmutableArray<ConditionCase>> FindSafeCases(OptionalProtection protection)
    {
        // If no program is known to run the registration, a framework may run it for any of them.
        var users = GetPrograms()
            .Where(program => protection.Registrations.Any(call => program.Startup.Find(call) is not null))
            .ToList();
        var cases =
            from program in users.Count > 0 ? users : GetPrograms()
            let isSafe = program.Startup.GetSafeCondition(protection)
            select (
                program.Name,
                ToCases(isSafe.GetCertainSettings(), isCertain: true).AddRange(ToCases(isSafe, isCertain: false))
            );
        return cases.ToDictionary();
    }

    /// <summary>Returns the combinations of settings under which a condition can hold, or one unknown case if there are too many.</summary>
    private static ImmutableArray<ConditionCase> ToCases(Condition condition, bool isCertain)
    {
        var conjunctions = condition.GetPossibleSettings().GetConjunctions().Take(MaxCases + 1).ToList();
        return conjunctions.Count > MaxCases
            ? [new(When: null, IsCertain: false)]
            : [.. conjunctions.Select(terms => new ConditionCase(ProgramEntryPointMapper.ToModel(terms), isCertain))];
    }
}
