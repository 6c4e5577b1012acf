namespace Spof.Model;

/// <summary>The deployment inputs that the user configures for the scanned environment. Paths are relative to the root.</summary>
public sealed record DeploymentSettings
{
    public ImmutableArray<HelmReleaseSetting> Releases { get; init; } = [];

    /// <summary>The overlay folders, each with the location that specifies it.</summary>
    public ImmutableArray<(string Folder, SourcePosition At)> Overlays { get; init; } = [];

    /// <summary>The <c>--values</c> files. A file inside a chart applies to that chart; any other applies to all.</summary>
    public ImmutableArray<string> ValuesFiles { get; init; } = [];

    /// <summary>The <c>--set</c> arguments, which apply to all charts.</summary>
    public ImmutableArray<string> SetArguments { get; init; } = [];

    /// <summary>The <c>--set-string</c> arguments, which apply to all charts.</summary>
    public ImmutableArray<string> SetStringArguments { get; init; } = [];

    /// <summary>The <c>--set-json</c> arguments, which apply to all charts.</summary>
    public ImmutableArray<string> SetJsonArguments { get; init; } = [];

    /// <summary>The <c>--set-file</c> arguments, as <c>key=path</c>, which apply to all charts.</summary>
    public ImmutableArray<string> SetFileArguments { get; init; } = [];

    /// <summary>The <c>--set-literal</c> arguments, which apply to all charts.</summary>
    public ImmutableArray<string> SetLiteralArguments { get; init; } = [];

    /// <summary>The Terraform root modules.</summary>
    public ImmutableArray<TerraformModuleSetting> Modules { get; init; } = [];

    /// <summary>The <c>--var-file</c> files. A file inside a root module applies to it; any other applies to all.</summary>
    public ImmutableArray<string> VariableFiles { get; init; } = [];

    /// <summary>The <c>--var</c> arguments, which apply to all root modules.</summary>
    public ImmutableArray<string> Variables { get; init; } = [];

    /// <summary>The parameter files and <c>name=value</c> assignments for Bicep, ARM and CloudFormation.</summary>
    public ImmutableArray<string> Parameters { get; init; } = [];
}

/// <summary>A Terraform root module that the user configures.</summary>
/// <param name="Folder">The folder of the module.</param>
/// <param name="VariableFiles">The variable files, relative to the module. Later files take precedence.</param>
/// <param name="Plan">The file with the output of <c>terraform show -json</c> for its plan; null if there is none.</param>
/// <param name="At">The location of the setting.</param>
public sealed record TerraformModuleSetting(string Folder, ImmutableArray<string> VariableFiles, string? Plan, SourcePosition At);

/// <summary>A Helm release that the user configures.</summary>
/// <param name="Chart">The folder of the chart.</param>
/// <param name="Name">The name of the release; null to use the name of the chart.</param>
/// <param name="Namespace">The namespace; null for the default namespace.</param>
/// <param name="ValuesFiles">The values files, relative to the chart. Later files take precedence.</param>
/// <param name="SetArguments">The assignments, in the syntax of <c>--set</c>.</param>
/// <param name="At">The location of the setting.</param>
public sealed record HelmReleaseSetting(
    string Chart,
    string? Name,
    string? Namespace,
    ImmutableArray<string> ValuesFiles,
    ImmutableArray<string> SetArguments,
    SourcePosition At
);
