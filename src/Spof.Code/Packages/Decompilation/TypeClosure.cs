using Mono.Cecil;

namespace Spof.Code.Packages;

/// <summary>Collects the top-level types of one assembly that some of its types require in order to compile and run.</summary>
/// <param name="module">The assembly.</param>
/// <param name="maxSize">The <see cref="Size"/> at which the search ends.</param>
internal sealed class TypeClosure(ModuleDefinition module, int maxSize)
{
    /// <summary>The size that a declaration counts for, so that the limit also applies to types without code.</summary>
    private const int DeclarationSize = 16;

    /// <summary>The types, each with the user's code that first leads to it.</summary>
    public OrderedDictionary<TypeDefinition, SourcePosition> Types { get; } = [];

    /// <summary>The top-level types of other assemblies that they use.</summary>
    public OrderedDictionary<TypeReference, SourcePosition> ExternalTypes { get; } = [];

    /// <summary>The methods that they call.</summary>
    public HashSet<MethodReference> Callees { get; } = [];

    /// <summary>The approximate size of the types, in bytes of IL.</summary>
    public int Size { get; private set; }

    /// <summary>True if the search has ended at its limit, so that types may be missing.</summary>
    public bool IsCutShort => Size > maxSize;

    /// <summary>Returns the types that a method's signature, attributes and IL name.</summary>
    public static IEnumerable<TypeReference> GetUsedTypes(MethodDefinition method) =>
        method
            .GetInstructions()
            .SelectMany(instruction => GetOperandTypes(instruction.Operand))
            .Concat(method.Parameters.Select(parameter => parameter.ParameterType))
            .Concat(method.CustomAttributes.Select(attribute => attribute.AttributeType))
            .Concat(GetConstraints(method))
            .Concat(method.Body?.ExceptionHandlers.Select(handler => handler.CatchType).OfType<TypeReference>() ?? [])
            .Append(method.ReturnType);

    /// <summary>Adds types, and all that they use.</summary>
    public void Add(IEnumerable<TypeReference> roots, SourcePosition use)
    {
        var pending = new Queue<IEnumerable<TypeReference>>([roots]);
        while (!IsCutShort && pending.TryDequeue(out var next))
        {
            foreach (var type in next.SelectMany(CecilExtensions.GetNamedTypes).Select(CecilExtensions.GetOutermostType))
            {
                if (type is not TypeDefinition definition)
                {
                    ExternalTypes.TryAdd(type, use);
                }
                else if (!IsCompilerGenerated(definition) && Types.TryAdd(definition, use))
                {
                    pending.Enqueue(definition.GetSelfAndNestedTypes().SelectMany(ReadType));
                }
            }
        }
    }

    /// <summary>Adds the classes that reflection can find: subtypes, or all types if the code examines an assembly.</summary>
    public void AddDiscoverableTypes(SourcePosition use)
    {
        int count;
        do
        {
            count = Types.Count;
            var scansAssembly = Callees.Any(TakesAssembly);
            Add(
                [
                    .. module.Types.Where(type =>
                        type.IsController() || type.GetDirectBaseTypes().Any(baseType => IsDiscoverable(baseType, scansAssembly))
                    ),
                ],
                use
            );
        } while (Types.Count > count);
    }

    private static bool TakesAssembly(MethodReference method) =>
        method.Name.Contains("Assembl", StringComparison.Ordinal)
            && !KnownAssemblies.HasPrefix(method.DeclaringType.Namespace, ["System"])
        || method.Name is "GetTypes" or "GetExportedTypes" or "get_DefinedTypes" or "get_ExportedTypes"
        || method.Parameters.Any(parameter => parameter.ParameterType.GetNamedTypes().Any(type => type.Name == "Assembly"));

    private static bool IsCompilerGenerated(TypeDefinition type) =>
        type.Name is ['<', ..]
        || KnownAssemblies.HasPrefix(type.Namespace, ["System.Runtime", "System.Diagnostics", "Microsoft.CodeAnalysis"]);

    private static IEnumerable<TypeReference> GetConstraints(IGenericParameterProvider owner) =>
        owner.GenericParameters.SelectMany(parameter => parameter.Constraints, (_, constraint) => constraint.ConstraintType);

    private static IEnumerable<TypeReference> GetOperandTypes(object? operand) =>
        operand switch
        {
            TypeReference type => [type],
            MethodReference method => method.GetTypeArguments().Append(method.DeclaringType).Append(method.ReturnType),
            FieldReference field => [field.DeclaringType],
            _ => [],
        };

    private bool IsDiscoverable(TypeReference baseType, bool scansAssembly) =>
        (scansAssembly && !KnownAssemblies.HasPrefix(baseType.Namespace, ["System"]))
        || baseType.GetNamedTypes().OfType<TypeDefinition>().Any(Types.ContainsKey);

    private IEnumerable<TypeReference> ReadType(TypeDefinition type)
    {
        Size +=
            type.Methods.Sum(method => DeclarationSize + (method.Body?.CodeSize ?? 0)) + (type.Fields.Count * DeclarationSize);
        Callees.UnionWith(
            type.Methods.SelectMany(method => method.GetInstructions(), (_, instruction) => instruction.Operand)
                .OfType<MethodReference>()
        );
        return type.GetDirectBaseTypes()
            .Concat(type.Fields.Select(field => field.FieldType))
            .Concat(type.CustomAttributes.Select(attribute => attribute.AttributeType))
            .Concat(GetConstraints(type))
            .Concat(type.Methods.SelectMany(GetUsedTypes));
    }
}
