namespace Spof.Analysis.Availability;

/// <summary>The figure that holds for a component.</summary>
/// <param name="Unavailability">As those who call it see it, with the host, zone and region that it runs in.</param>
/// <param name="IsOfOneInstance">False when it already holds the redundancy of the component.</param>
/// <param name="IsItsOwn">True when it is about this component and not about any like it; a general default gives way to it.</param>
/// <param name="Told">The figure as reports list it, without nodes.</param>
/// <param name="Parts">What it is made of, so that its host can be told apart; null for a figure that somebody states as a whole.</param>
internal sealed record ComponentFigure(
    Figure Unavailability,
    bool IsOfOneInstance,
    bool IsItsOwn,
    AvailabilityFigure Told,
    InstanceFigure? Parts = null
)
{
    public static ComponentFigure ForComponent(Component component, AvailabilityFigures defaults)
    {
        if (component.Availability is { } stated)
        {
            var source = $"{stated.At}{(stated.IsSla ? ", a service level agreement" : "")}";
            return new(
                stated.IsSla
                    ? Figure.OfPercent(stated.Percent, stated.Percent, stated.Percent)
                    : Figure.OfMeasured(stated.Percent),
                stated.IsOfOneInstance,
                true,
                new AvailabilityFigure(
                    component.Name,
                    stated.Percent,
                    stated.Percent,
                    stated.Percent,
                    FigureGrade.Stated,
                    source,
                    []
                )
            );
        }

        if (component.Cloud is { HostPattern: { } pattern } cloud && defaults.OfHost(pattern) is { } published)
        {
            return new(published.Figure, !cloud.IsManaged && !component.Instances.IsUnknown, true, published.Told);
        }

        var ofHost = component
            .Aliases.Prepend(component.Id)
            .Where(id => id.StartsWith(HostPrefix, StringComparison.Ordinal))
            .Select(id => defaults.OfHost(id[HostPrefix.Length..]))
            .FirstOrDefault(row => row is not null);
        var isThirdParty = component.Kind == ComponentKind.ThirdParty;
        var isOfOne = isThirdParty || (ofHost is null && !component.Instances.IsUnknown);
        var parts = isOfOne && !isThirdParty ? defaults.Instance(component.Repair, component.Relocation) : null;
        var row = ofHost ?? parts?.Whole ?? (isThirdParty ? defaults.ThirdParty : defaults.Service);
        return new(row.Figure, isOfOne, ofHost is not null, row.Told, parts);
    }

    private const string HostPrefix = "host:";
}
