namespace SpofAnalyzers.Entries;

/// <summary>Something that runs: a body of code, the making of a service with all that it is handed, or steps that a line of the set-up adds.</summary>
/// <param name="Body">The code; null for other work.</param>
/// <param name="Made">The service that the container makes; null for other work.</param>
/// <param name="Asker">The decorator that is handed the service, whatever it is closed over; all other classes get the same.</param>
internal sealed record Work(Frame? Body, CodeType? Made = null, CodeType? Asker = null)
{
    /// <summary>The steps; null for other work.</summary>
    public Link[]? Steps { get; init; }

    public bool Equals(Work? other) =>
        other is not null && Body == other.Body && Equals(Made, other.Made) && Equals(Asker, other.Asker) && Steps == other.Steps;

    public override int GetHashCode() =>
        Body?.GetHashCode() ?? Steps?.GetHashCode() ?? ((Made?.GetHashCode() ?? 0) * 3) ^ (Asker?.GetHashCode() ?? 0);
}

/// <summary>One thing that work leads to: more work, or a dependency.</summary>
/// <param name="Next">The work; null at the end of the way.</param>
/// <param name="Dependency">Id of the dependency that is asked; null for more work.</param>
/// <param name="Need">What follows for the work when this fails.</param>
/// <param name="Reason">Why it is not hard; null where it is.</param>
/// <param name="At">The call, or what else leads there.</param>
internal sealed record Link(Work? Next, string? Dependency, Need Need, string? Reason, SyntaxNode At)
{
    /// <summary>What a setting has to be for it to count; null where no setting has a say.</summary>
    public SettingChoice? When { get; init; }

    /// <summary>The only kind of server that it counts on the way to, where handlers tell their failures apart; null for all.</summary>
    public string? Server { get; init; }

    /// <summary>The route of another program that is asked; null where the code does not show it.</summary>
    public string? Route { get; init; }
}
