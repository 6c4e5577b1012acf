using Mono.Cecil;
using Mono.Cecil.Cil;
using Spof.Shared;

namespace Spof.Code.Packages;

/// <summary>Finds the base URL that an SDK uses unless the application sets another.</summary>
internal static class DefaultAddresses
{
    /// <summary>Base URLs end in at most this many segments, such as <c>/api/v1</c>. Longer ones are links or identifiers.</summary>
    private const int MaxPathSegments = 2;

    /// <summary>Returns the scheme and host of the URLs in a client's code, if they all have the same host; otherwise null.</summary>
    /// <param name="client">The class that has the called method.</param>
    /// <param name="fieldTypes">The types that its fields lead to.</param>
    /// <param name="remoteMethods">The methods on the paths to the network.</param>
    public static string? Find(
        TypeDefinition client,
        IEnumerable<TypeReference> fieldTypes,
        IEnumerable<PackageMethod> remoteMethods
    )
    {
        var types = fieldTypes.OfType<TypeDefinition>().Append(client).Where(type => type.Module == client.Module);
        var initializers = GraphSearch.Traverse(types.SelectMany(GetConstructors), GetRelatedInitializers, maxDepth: 2);
        var urls = remoteMethods
            .Where(method => method.Definition.Module == client.Module)
            .SelectMany(method => method.Flow.Instructions)
            .Concat(initializers.SelectMany(method => method.GetInstructions()))
            .Where(instruction => !IsPartOfException(instruction))
            .Select(instruction => ParseBaseUrl(instruction.Operand as string))
            .OfType<Uri>();
        return urls.DistinctBy(url => url.Host).ToList() is [var only] && IsPublic(only.Host)
            ? $"{only.Scheme}://{only.Authority}"
            : null;
    }

    private static bool IsPartOfException(Instruction operand) =>
        operand.Next?.Operand is MethodReference consumer
        && consumer.DeclaringType.Name.EndsWith(nameof(Exception), StringComparison.Ordinal);

    /// <summary>Any other host is a placeholder, or a default for development.</summary>
    private static bool IsPublic(string host) =>
        HostClassifier.Classify(host, HostClassifierOptions.Empty).Class
            is HostClass.Saas
                or HostClass.CloudManaged
                or HostClass.PublicName;

    private static IEnumerable<MethodDefinition> GetConstructors(TypeDefinition? type) =>
        type?.Methods.Where(method => method.IsConstructor) ?? [];

    /// <summary>Returns the methods that a constructor calls, and the constructors of its options and of the fields that it reads.</summary>
    private static IEnumerable<MethodDefinition> GetRelatedInitializers(MethodDefinition method)
    {
        var operands = method.GetInstructions().Select(instruction => instruction.Operand);
        return method
            .Parameters.SelectMany(parameter => parameter.ParameterType.GetNamedTypes())
            .Concat(operands.OfType<FieldDefinition>().Select(field => field.DeclaringType))
            .SelectMany(type => GetConstructors(type as TypeDefinition))
            .Concat(operands.OfType<MethodDefinition>());
    }

    private static Uri? ParseBaseUrl(string? text) =>
        text is not null
        && !text.ContainsAny(' ', '#')
        && Uri.TryCreate(text, UriKind.Absolute, out var url)
        && (url.Scheme == Uri.UriSchemeHttps || (url.Scheme == Uri.UriSchemeHttp && url.AbsolutePath == "/"))
        && url.Segments.Length <= MaxPathSegments + 1
            ? url
            : null;
}
