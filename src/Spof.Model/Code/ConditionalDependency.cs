namespace Spof.Model;

/// <summary>A dependency whose client exists only if a setting selects it.</summary>
/// <param name="Id">The <see cref="CodeDependency.Id"/>.</param>
/// <param name="When">The client is registered if one of these conditions holds.</param>
public sealed record ConditionalDependency(string Id, ImmutableArray<SettingCondition> When);
