namespace Spof.Linking;

/// <summary>Compares the variants that are not assessed with what is judged.</summary>
internal static class VariantComparison
{
    public static ImmutableArray<Variant> Compare(IEnumerable<TargetDeclaration> all, IReadOnlyList<TargetDeclaration> judged) =>
        [
            .. from variant in all
            where variant is { IsVariant: true, Workloads.IsEmpty: false } && !judged.Contains(variant)
            let originals = judged.Where(t =>
                variant.Kind == TargetKind.Aspire
                    ? t.RenderedFrom.SequenceEqual(variant.RenderedFrom)
                    : t.Kind != TargetKind.Aspire
            )
            orderby variant.Variant is null
            select new Variant(
                variant.Id,
                variant.Name == "." ? "the default" : variant.Name,
                [
                    .. from workload in variant.Workloads
                    join other in originals
                        .SelectMany(t => t.Workloads)
                        .Where(w => variant.Kind != TargetKind.Aspire || w is { Instances.IsExact: true, Cloud: null })
                        on EnvironmentNames.Bare(workload.Name) equals EnvironmentNames.Bare(other.Name)
                    where (workload.Instances.Min, workload.Instances.Max) != (other.Instances.Min, other.Instances.Max)
                    orderby workload.Instances.Min == 1 || other.Instances.Min == 1 descending
                    select new VariantDifference(other.Name, workload.Instances, other.Instances),
                ]
            ),
        ];
}
