namespace Spof.Model;

/// <summary>What the user says is deployed to the environment that is asked about. Paths are relative to the scanned folder.</summary>
public sealed record StatedDeployments
{
    public ImmutableArray<StatedRelease> Releases { get; init; } = [];

    /// <summary>Folders of overlays, each with the place that names it.</summary>
    public ImmutableArray<(string Folder, SourcePosition At)> Overlays { get; init; } = [];

    /// <summary>Files of <c>--values</c>. One that lies in a chart is for that chart, any other for all.</summary>
    public ImmutableArray<string> Values { get; init; } = [];

    /// <summary>Arguments of <c>--set</c>, for all charts.</summary>
    public ImmutableArray<string> Set { get; init; } = [];

    /// <summary>Arguments of <c>--set-string</c>, for all charts.</summary>
    public ImmutableArray<string> SetString { get; init; } = [];

    /// <summary>Arguments of <c>--set-json</c>, for all charts.</summary>
    public ImmutableArray<string> SetJson { get; init; } = [];

    /// <summary>Assignments <c>key=path</c> of <c>--set-file</c>, for all charts.</summary>
    public ImmutableArray<string> SetFile { get; init; } = [];

    /// <summary>Arguments of <c>--set-literal</c>, for all charts.</summary>
    public ImmutableArray<string> SetLiteral { get; init; } = [];

    /// <summary>Root modules of Terraform.</summary>
    public ImmutableArray<StatedModule> Modules { get; init; } = [];

    /// <summary>Files of <c>--var-file</c>. One that lies in a root module is for that, any other for all.</summary>
    public ImmutableArray<string> VariableFiles { get; init; } = [];

    /// <summary>Arguments of <c>--var</c>, for all root modules.</summary>
    public ImmutableArray<string> Variables { get; init; } = [];

    /// <summary>For Bicep, ARM and CloudFormation: files of parameters, and assignments <c>name=value</c>.</summary>
    public ImmutableArray<string> Parameters { get; init; } = [];
}

/// <param name="Folder">Folder of the module.</param>
/// <param name="Files">Files of variables, relative to the module; later ones win.</param>
/// <param name="Plan">What <c>terraform show -json</c> wrote of its plan; null for none.</param>
/// <param name="At">Where it is stated.</param>
public sealed record StatedModule(string Folder, ImmutableArray<string> Files, string? Plan, SourcePosition At);

/// <param name="Chart">Folder of the chart.</param>
/// <param name="Name">Name of the release; null for that of the chart.</param>
/// <param name="Namespace">Null for the default one.</param>
/// <param name="Values">Files of values, relative to the chart; later ones win.</param>
/// <param name="Set">Assignments as <c>--set</c> takes them.</param>
/// <param name="At">Where it is stated.</param>
public sealed record StatedRelease(
    string Chart,
    string? Name,
    string? Namespace,
    ImmutableArray<string> Values,
    ImmutableArray<string> Set,
    SourcePosition At
);
