using System.Text.Json;
using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>Represents a row of <c>product-images.json</c>: a name in an image, and the product that it denotes.</summary>
internal readonly record struct ProductImage(string Name, ComponentKind Kind, string Technology);

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    ReadCommentHandling = JsonCommentHandling.Skip,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    UseStringEnumConverter = true
)]
[JsonSerializable(typeof(ProductImage[]))]
internal sealed partial class ProductTables : JsonSerializerContext;
