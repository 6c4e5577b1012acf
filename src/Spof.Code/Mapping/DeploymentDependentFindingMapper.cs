using System.Globalization;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;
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

    private static readonly ConditionCase UnknownCase = new(When: null, IsCertain: false);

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
        var isInBranch = !finding.IsAtRequestCode && RegistrationConditions.IsConditional(node);

        // A setting in a caller often leaves the jobs to one of several programs.
        var runsJobs = node is TypeDeclarationSyntax || mapped.Properties.ContainsKey(Shared.FindingKeys.RunsJobs);
        return deferred with
        {
            IsInBranch = isInBranch,
            CasesByProgram = isInBranch || runsJobs ? FindSelectingCases(node) : [],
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
            use.Check.ToString(),
            use.Driver.ToString(),
            use.Name,
            [.. use.Options],
            [.. use.ExemptHosts],
            finding.Rule.MessageFormat.ToString(CultureInfo.InvariantCulture)
        );
    }

    private static bool IsLibrary(Compilation project) => project.Options.OutputKind == OutputKind.DynamicallyLinkedLibrary;

    /// <summary>Returns the executables that contain the project, and the top-level libraries, which a host can load.</summary>
    private IEnumerable<Compilation> GetPrograms()
    {
        var projects = context.Sources.ReferencingCompilations.Prepend(context.Compilation).ToList();
        var referenced = projects
            .SelectMany(project => project.References.OfType<CompilationReference>(), (_, reference) => reference.Compilation)
            .ToHashSet();
        return projects.Where(project => !IsLibrary(project) || !referenced.Contains(project));
    }

    private StartupConditions GetStartup(Compilation program) => StartupConditions.Get(program, cancellationToken);

    /// <summary>Returns the programs in which one combination of settings selects a call or a hosted service.</summary>
    private Dictionary<string, ImmutableArray<ConditionCase>> FindSelectingCases(SyntaxNode node) =>
        IndexByName(GetPrograms(), startup => ToCases(startup.Find(node) ?? Condition.True, isCertain: true))
            .Where(program => program.Value is [{ When: not null }])
            .ToDictionary();

    private Dictionary<string, ImmutableArray<ConditionCase>> FindSafeCases(OptionalProtection protection)
    {
        // A framework may run the registration for a library, or for any program if none is known to run it.
        var users = GetPrograms().Where(program => IsLibrary(program) || RunsRegistration(program)).ToList();
        return IndexByName(users.TrueForAll(IsLibrary) ? GetPrograms() : users, GetCases);

        bool RunsRegistration(Compilation program) =>
            protection.Registrations.Any(call => GetStartup(program).Find(call) is not null);

        ImmutableArray<ConditionCase> GetCases(StartupConditions startup)
        {
            var isSafe = startup.GetSafeCondition(protection);
            return [.. ToCases(isSafe.GetCertainSettings(), isCertain: true), .. ToCases(isSafe, isCertain: false)];
        }
    }

    /// <summary>Returns the cases by assembly name. They are unknown for programs that share a name.</summary>
    private Dictionary<string, ImmutableArray<ConditionCase>> IndexByName(
        IEnumerable<Compilation> programs,
        Func<StartupConditions, ImmutableArray<ConditionCase>> getCases
    ) =>
        programs
            .GroupBy(program => program.Assembly.Name)
            .ToDictionary(named => named.Key, named => named.ToList() is [var only] ? getCases(GetStartup(only)) : [UnknownCase]);

    /// <summary>Returns the combinations of settings under which a condition can hold, or one unknown case if there are too many.</summary>
    private static ImmutableArray<ConditionCase> ToCases(Condition condition, bool isCertain)
    {
        var conjunctions = condition.GetPossibleSettings().GetConjunctions().Take(MaxCases + 1).ToList();
        return conjunctions.Count > MaxCases
            ? [UnknownCase]
            : [.. conjunctions.Select(terms => new ConditionCase(ProgramEntryPointMapper.ToModel(terms), isCertain))];
    }
}
