using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Arm;

/// <summary>A template of the Azure Resource Manager, written in Bicep or in JSON.</summary>
/// <param name="Path">Its file; null for a public module that the catalogue knows.</param>
internal sealed record ArmTemplate(string? Path)
{
    public const string DeploymentType = "Microsoft.Resources/deployments";

    /// <summary>Of a file of parameters: the template that it is for, and the file whose values it takes over.</summary>
    public (string? Using, string? Extends) Head { get; set; }

    public List<ArmParameter> Parameters { get; } = [];

    /// <summary>Variables, and functions as lambdas.</summary>
    public Dictionary<string, Property> Variables { get; } = [];

    /// <summary>What it takes from other files; the name is null for all of a file.</summary>
    public List<(string Alias, string? Name, string File)> Imports { get; } = [];

    /// <summary>Nested ones too.</summary>
    public List<ArmResource> Resources { get; } = [];

    public Dictionary<string, Property> Outputs { get; } = [];

    public List<EvaluationException> Errors { get; init; } = [];
}

internal sealed record ArmParameter(string Name, Expression? Default, bool IsSecure, SourcePosition? At);

/// <summary>The declaration of a resource or module.</summary>
/// <param name="symbol">Its symbolic name, after that of its parent and <c>::</c>.</param>
/// <param name="type">Of a nested resource only the last segment may be given.</param>
/// <param name="parent">The resource that it is nested in.</param>
/// <param name="at">Where it stands.</param>
internal sealed class ArmResource(string symbol, string type, ArmResource? parent, SourcePosition? at)
{
    public string Symbol => symbol;

    /// <summary>True where type and name continue those of its parent.</summary>
    public bool IsRelative => parent is not null && !type.Contains('.');

    public string Type => IsRelative ? $"{parent!.Type}/{type}" : type;

    public ArmResource? Parent => parent;

    public SourcePosition? At => at;

    public bool IsModule => type.Equals(ArmTemplate.DeploymentType, StringComparison.OrdinalIgnoreCase);

    public bool IsExisting { get; init; }

    public Loop? Loop { get; set; }

    public Expression? Condition { get; set; }

    public ObjectExpression Body { get; set; } = new([]);

    /// <summary>Of a module in Bicep: its file, or its name in a registry.</summary>
    public string? Source { get; init; }

    /// <summary>Of a nested deployment: its template.</summary>
    public ArmTemplate? Template { get; init; }
}
