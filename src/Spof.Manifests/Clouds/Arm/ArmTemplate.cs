using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Arm;

/// <summary>Represents an Azure Resource Manager template written in Bicep or JSON.</summary>
/// <param name="Path">The template file, or null for a public module that is modeled in the catalog.</param>
internal sealed record ArmTemplate(string? Path)
{
    public const string DeploymentType = "Microsoft.Resources/deployments";

    /// <summary>Gets or sets the <c>using</c> statement of a parameter file. Its path is "none" if it names no template.</summary>
    public (string Path, SourcePosition? At)? Using { get; set; }

    /// <summary>Gets or sets the <c>extends</c> statement of a parameter file.</summary>
    public (string Path, SourcePosition? At)? Extends { get; set; }

    public List<ArmParameterDeclaration> Parameters { get; } = [];

    /// <summary>Gets the variables, and the user-defined functions as lambdas.</summary>
    public Dictionary<string, ObjectPropertySyntax> Variables { get; } = [];

    /// <summary>Gets the imports from other files. The name is null for a wildcard import.</summary>
    public List<(string Alias, string? Name, string File)> Imports { get; } = [];

    /// <summary>Gets all resources, including nested ones.</summary>
    public List<ArmResourceDeclaration> Resources { get; } = [];

    public Dictionary<string, ObjectPropertySyntax> Outputs { get; } = [];

    /// <summary>Gets the names of the outputs that are marked as secure.</summary>
    public HashSet<string> SecureOutputs { get; } = [];

    /// <summary>Gets the parts of the user-defined types, and of the types of the parameters.</summary>
    public List<ArmTypePart> TypeParts { get; } = [];

    public List<EvaluationException> Errors { get; init; } = [];
}

internal sealed record ArmParameterDeclaration(string Name, Expression? Default, SourcePosition? At)
{
    /// <summary>Gets the <see cref="ArmTypePart.Owner"/> of its type, which no user-defined type can have.</summary>
    public string TypeName => "param " + Name;
}

/// <summary>Represents the use of one type in another.</summary>
/// <param name="Owner">The name of the type that is defined.</param>
/// <param name="Property">The name of a property at any depth; empty for the value itself or its items.</param>
/// <param name="TypeName">The name of the type that is used, or <see cref="Secure"/>.</param>
internal sealed record ArmTypePart(string Owner, string Property, string TypeName)
{
    /// <summary>The type name of a part that is marked as secure.</summary>
    public const string Secure = "@secure";
}

/// <summary>Represents the declaration of a resource or module.</summary>
/// <param name="symbol">The symbolic name. For a nested resource, it is prefixed with the parent's name and <c>::</c>.</param>
/// <param name="type">The resource type. A nested resource may specify only the last segment.</param>
/// <param name="parent">The resource that this one is nested in, if any.</param>
/// <param name="at">The position of the declaration.</param>
internal sealed class ArmResourceDeclaration(string symbol, string type, ArmResourceDeclaration? parent, SourcePosition? at)
{
    public string SymbolicName => symbol;

    /// <summary>Gets a value indicating whether the type and name are relative to those of the parent.</summary>
    public bool IsRelative => parent is not null && !type.Contains('.');

    public string Type => IsRelative ? $"{parent!.Type}/{type}" : type;

    public ArmResourceDeclaration? Parent => parent;

    public SourcePosition? At => at;

    public bool IsModule => type.Equals(ArmTemplate.DeploymentType, StringComparison.OrdinalIgnoreCase);

    /// <summary>Gets the API version that follows the type in Bicep; null in ARM JSON, where it is a property of the body.</summary>
    public string? ApiVersion { get; init; }

    public bool IsExisting { get; init; }

    public LoopClause? Loop { get; set; }

    public Expression? Condition { get; set; }

    public ObjectExpression Body { get; set; } = new([]);

    /// <summary>Gets the file path or registry reference of a Bicep module.</summary>
    public string? ModuleSource { get; init; }

    /// <summary>Gets the inline template of a nested deployment.</summary>
    public ArmTemplate? NestedTemplate { get; init; }
}
