using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;

namespace Spof.Benchmarks.Profiles;

/// <summary>Adds references to methods and types of other assemblies to the metadata of a new assembly.</summary>
internal sealed class MethodReferences(MetadataBuilder metadata)
{
    private readonly Dictionary<string, AssemblyReferenceHandle> _assemblies = new(StringComparer.Ordinal);
    private readonly Dictionary<Type, EntityHandle> _types = [];

    /// <summary>Returns true for the canonical type that represents all reference types in shared generic code.</summary>
    public static bool IsShared(Type type) => type.FullName == "System.__Canon";

    public EntityHandle GetReference(MethodBase method)
    {
        var written = method.Module.ResolveMethod(method.MetadataToken)!;
        var signature = new BlobBuilder();
        var parameters = written.GetParameters();
        new BlobEncoder(signature)
            .MethodSignature(
                genericParameterCount: written.IsGenericMethod ? written.GetGenericArguments().Length : 0,
                isInstanceMethod: !written.IsStatic
            )
            .Parameters(
                parameters.Length,
                result =>
                {
                    if (written is MethodInfo { ReturnParameter: var returned } && returned.ParameterType != typeof(void))
                    {
                        Encode(returned, result.CustomModifiers(), result.Type);
                    }
                    else
                    {
                        result.Void();
                    }
                },
                all =>
                {
                    foreach (var parameter in parameters)
                    {
                        var one = all.AddParameter();
                        Encode(parameter, one.CustomModifiers(), one.Type);
                    }
                }
            );
        var member = metadata.AddMemberReference(
            GetReference(method.DeclaringType!),
            metadata.GetOrAddString(method.Name),
            metadata.GetOrAddBlob(signature)
        );
        if (!method.IsGenericMethod)
        {
            return member;
        }

        var arguments = method.GetGenericArguments();
        var instance = new BlobBuilder();
        var encoder = new BlobEncoder(instance).MethodSpecificationSignature(arguments.Length);
        foreach (var argument in arguments)
        {
            Encode(encoder.AddArgument(), argument);
        }

        return metadata.AddMethodSpecification(member, metadata.GetOrAddBlob(instance));
    }

    private EntityHandle GetReference(Type type)
    {
        if (_types.TryGetValue(type, out var known))
        {
            return known;
        }

        if (!type.IsGenericType && !type.HasElementType)
        {
            return GetDefinitionReference(type);
        }

        var signature = new BlobBuilder();
        Encode(new BlobEncoder(signature).TypeSpecificationSignature(), type);
        return _types[type] = metadata.AddTypeSpecification(metadata.GetOrAddBlob(signature));
    }

    private EntityHandle GetDefinitionReference(Type type)
    {
        var key = type.IsGenericType ? type.GetGenericTypeDefinition() : type;
        return _types.TryGetValue(key, out var known)
            ? known
            : _types[key] = metadata.AddTypeReference(
                IsShared(type) ? GetAssemblyReference("System.Private.Canon")
                    : type.DeclaringType is { } outer ? GetDefinitionReference(outer)
                    : GetAssemblyReference(type.Assembly.GetName().Name!),
                type.IsNested ? default : metadata.GetOrAddString(type.Namespace ?? ""),
                metadata.GetOrAddString(type.Name)
            );
    }

    private AssemblyReferenceHandle GetAssemblyReference(string name) =>
        _assemblies.TryGetValue(name, out var known)
            ? known
            : _assemblies[name] = metadata.AddAssemblyReference(
                metadata.GetOrAddString(name),
                new Version(0, 0, 0, 0),
                default,
                default,
                default,
                default
            );

    private void Encode(ParameterInfo parameter, CustomModifiersEncoder modifiers, Func<bool, SignatureTypeEncoder> type)
    {
        foreach (var modifier in parameter.GetOptionalCustomModifiers())
        {
            modifiers.AddModifier(GetReference(modifier), isOptional: true);
        }

        foreach (var modifier in parameter.GetRequiredCustomModifiers())
        {
            modifiers.AddModifier(GetReference(modifier), isOptional: false);
        }

        var (encoder, given) = (type(parameter.ParameterType.IsByRef), parameter.ParameterType);
        Encode(encoder, given.IsByRef ? given.GetElementType()! : given);
    }

    private void Encode(SignatureTypeEncoder encoder, Type type)
    {
        if (type.IsGenericTypeParameter)
        {
            encoder.GenericTypeParameter(type.GenericParameterPosition);
        }
        else if (type.IsGenericMethodParameter)
        {
            encoder.GenericMethodTypeParameter(type.GenericParameterPosition);
        }
        else if (type.IsSZArray)
        {
            Encode(encoder.SZArray(), type.GetElementType()!);
        }
        else if (type == typeof(void*))
        {
            encoder.VoidPointer();
        }
        else if (type.IsPointer)
        {
            Encode(encoder.Pointer(), type.GetElementType()!);
        }
        else if (type.IsGenericType)
        {
            var arguments = encoder.GenericInstantiation(
                GetDefinitionReference(type),
                type.GetGenericArguments().Length,
                type.IsValueType
            );
            foreach (var argument in type.GetGenericArguments())
            {
                Encode(arguments.AddArgument(), argument);
            }
        }
        else if (type.IsPrimitive || type == typeof(string) || type == typeof(object))
        {
            encoder.PrimitiveType(Enum.Parse<PrimitiveTypeCode>(type.Name));
        }
        else
        {
            encoder.Type(GetDefinitionReference(type), type.IsValueType);
        }
    }
}
