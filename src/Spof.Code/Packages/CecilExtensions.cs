using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Spof.Code.Packages;

/// <summary>Provides queries on metadata that need no other assembly.</summary>
internal static class CecilExtensions
{
    public static IEnumerable<TypeReference> GetDirectBaseTypes(this TypeDefinition type) =>
        type.Interfaces.Select(contract => contract.InterfaceType).Prepend(type.BaseType).OfType<TypeReference>();

    /// <summary>Returns the named types that a type consists of, such as <c>List</c> and <c>Order</c> for <c>List&lt;Order[]&gt;</c>.</summary>
    public static IEnumerable<TypeReference> GetNamedTypes(this TypeReference type) =>
        type switch
        {
            GenericInstanceType generic => generic.GenericArguments.SelectMany(GetNamedTypes).Prepend(generic.ElementType),
            GenericParameter or FunctionPointerType => [],
            TypeSpecification wrapper => wrapper.ElementType.GetNamedTypes(),
            _ => [type],
        };

    public static TypeReference GetOutermostType(this TypeReference type) => type.DeclaringType?.GetOutermostType() ?? type;

    public static IEnumerable<TypeDefinition> GetSelfAndNestedTypes(this TypeDefinition type) =>
        type.NestedTypes.SelectMany(GetSelfAndNestedTypes).Prepend(type);

    /// <summary>Returns the name of a type without its arity.</summary>
    public static string GetSimpleName(this TypeReference type) => type.Name.Split('`')[0];

    public static string GetAssemblyName(this TypeReference type) =>
        (type.Scope as AssemblyNameReference ?? type.Module.Assembly.Name).Name;

    public static IEnumerable<Instruction> GetInstructions(this MethodDefinition method) =>
        method.HasBody ? method.Body.Instructions : [];

    public static IEnumerable<TypeReference> GetTypeArguments(this MethodReference method) =>
        (method as GenericInstanceMethod)?.GenericArguments ?? [];

    public static bool IsController(this TypeDefinition type) => type.BaseType?.Name is "ControllerBase" or "Controller";

    public static bool IsAsynchronous(this MethodReference method) =>
        method.ReturnType.GetSimpleName() is nameof(Task) or nameof(ValueTask) or "IAsyncEnumerable";
}
