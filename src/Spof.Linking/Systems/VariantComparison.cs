namespace Spof.Linking;

/// <summary>
/// Compares the instance counts of the analyzed deployments with those of their variants that are not analyzed, such as the
/// overlay or values file of another environment.
/// </summary>
internal static class VariantComparison
{
    public static ImmutableArray<Variant> Compare(
        IEnumerable<TargetDeclaration> all,
        IReadOnlyList<TargetDeclaration> analyzed
    ) =>
        [
            .. from variant in all
            where variant is { IsVariant: true, Workloads.IsEmpty: false } && !analyzed.Contains(variant)
            orderby variant.Variant is null
            select new Variant(
                variant.Id,
                variant.Name == "." ? "the default" : variant.Name,
                [.. FindDifferences(variant, analyzed)]
            ),
        ];

    private static IEnumerable<VariantDifference> FindDifferences(
        TargetDeclaration variant,
        IReadOnlyList<TargetDeclaration> analyzed
    )
    {
        var isAspire = variant.Kind.IsApplicationModel;
        var originals = analyzed
            .Where(t => isAspire ? t.RenderedFrom.SequenceEqual(variant.RenderedFrom) : !t.Kind.IsApplicationModel)
            .SelectMany(t => t.Workloads)
            .Where(w => !isAspire || w is { Instances.IsExact: true, Cloud: null });
        return from workload in variant.Workloads
            join other in originals on GetMatchKey(workload) equals GetMatchKey(other)
            where (workload.Instances.Min, workload.Instances.Max) != (other.Instances.Min, other.Instances.Max)
            orderby workload.Instances.Min == 1 || other.Instances.Min == 1 descending
            select new VariantDifference(other.Name, workload.Instances, other.Instances);

        static string GetMatchKey(WorkloadDeclaration workload) => EnvironmentNames.RemoveEnvironmentWords(workload.Name);
    }
}
