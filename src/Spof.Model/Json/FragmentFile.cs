using System.Buffers;
using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Spof.Model.Json;

/// <summary>A serialized fragment. Its header is parsed immediately, and its body only on request.</summary>
public sealed class StoredFragment
{
    private readonly Func<ReadOnlyMemory<byte>> _getJsonLines;
    private readonly int _headLength;

    internal StoredFragment(ReadOnlySpan<byte> head, Func<ReadOnlyMemory<byte>> lines)
    {
        (_getJsonLines, _headLength) = (lines, head.Length);
        Head = JsonSerializer.Deserialize(head, SpofJson.CompactOptions.GetJsonTypeInfo<FragmentHeader>())
            ?? throw new JsonException("The header is empty.");
        StoredFormat.Fragment.ParseVersion($"{Head.FragmentVersion}");
        if (Head.Repository is null || !FragmentHeader.IsValidRepositoryName(Head.Repository))
        {
            throw new JsonException("It has no repository name.");
        }
    }

    public FragmentHeader Head { get; }

    /// <summary>The UTF-8 JSON of the header and the body, each followed by a line feed.</summary>
    public ReadOnlyMemory<byte> JsonLines => _getJsonLines();

    /// <summary>Deserializes the complete fragment. The body of an earlier version is migrated.</summary>
    /// <exception cref="JsonException">The body was not created by <see cref="FragmentFile.Serialize"/>.</exception>
    public RepositoryFragment Deserialize()
    {
        var current = StoredFormat.Fragment.Migrate(JsonLines.Span[_headLength..], $"{Head.FragmentVersion}");
        var body = JsonSerializer.Deserialize(current, SpofJson.CompactOptions.GetJsonTypeInfo<FragmentBody>())
            ?? throw new JsonException("The body is empty.");
        return new(Head with { FragmentVersion = FragmentHeader.CurrentFormatVersion }, body);
    }
}

/// <summary>
/// Reads and writes <c>*.spof.gz</c> files: gzipped JSON Lines with a header and a body for each repository, sorted by name.
/// The same fragments always produce the same bytes.
/// </summary>
public static class FragmentFile
{
    public const string Extension = ".spof.gz";

    /// <summary>The maximum uncompressed size in bytes, which is enough for many thousands of repositories.</summary>
    private const int MaxContentBytes = 1 << 30;

    /// <summary>The decompression buffer, which is reused for each file that the thread reads.</summary>
    [ThreadStatic]
    private static ArrayBufferWriter<byte>? _decompressionBuffer;

    /// <summary>Serializes a fragment, and prefixes the path of each source position with the repository name.</summary>
    public static StoredFragment Serialize(RepositoryFragment fragment)
    {
        var options = new JsonSerializerOptions(SpofJson.CompactOptions)
        {
            TypeInfoResolver = SpofJson.CompactOptions.TypeInfoResolver!.WithAddedModifier(PrefixPathsWithRepository),
        };
        var head = JsonSerializer.SerializeToUtf8Bytes(fragment.Head, options.GetJsonTypeInfo<FragmentHeader>());
        byte[] lines =
        [
            .. head,
            (byte)'\n',
            .. JsonSerializer.SerializeToUtf8Bytes(fragment.Body, options.GetJsonTypeInfo<FragmentBody>()),
            (byte)'\n',
        ];
        return new(head, () => lines);

        void PrefixPathsWithRepository(JsonTypeInfo type)
        {
            var pathProperties = type.Properties.Where(p => type.Type == typeof(SourcePosition) && p.Name == "path");
            foreach (var path in pathProperties)
            {
                path.Get = position => $"{fragment.Head.Repository}/{((SourcePosition)position).Path}";
            }
        }
    }

    /// <summary>Writes the fragments to a compressed file, sorted by repository name.</summary>
    public static void Write(Stream stream, IEnumerable<StoredFragment> fragments)
    {
        using var gzip = new GZipStream(stream, CompressionLevel.Optimal, leaveOpen: true);
        foreach (var fragment in fragments.OrderBy(f => f.Head.Repository, StringComparer.Ordinal))
        {
            gzip.Write(fragment.JsonLines.Span);
        }
    }

    /// <summary>Reads the fragments of a compressed file.</summary>
    /// <param name="stream">The content of the file.</param>
    /// <param name="maxRatio">The maximum ratio of uncompressed to compressed size. The content is also limited to 1 GB.</param>
    /// <exception cref="InvalidDataException">The file is not a fragment file, is truncated, or is too large.</exception>
    public static List<StoredFragment> Read(Stream stream, double maxRatio = double.PositiveInfinity)
    {
        if (stream.Length > MaxContentBytes)
        {
            throw new InvalidDataException("It is larger than 1 GB.");
        }

        var compressed = new byte[stream.Length];
        stream.ReadExactly(compressed);
        var text = Decompress(compressed, maxRatio);
        var (fragments, start) = (new List<StoredFragment>(), 0);
        do
        {
            var headerLength = text[start..].IndexOf((byte)'\n') + 1;
            var bodyEnd = text[(start + headerLength)..].IndexOf((byte)'\n');
            if (bodyEnd < 0)
            {
                throw new InvalidDataException("It is truncated.");
            }

            var length = headerLength + bodyEnd + 1;

            // If the file holds a single fragment, keep only its compressed bytes and decompress them again on request. This
            // saves memory, because few bodies are requested when only one repository has changed.
            var lines = length == text.Length ? null : text.Slice(start, length).ToArray();
            try
            {
                fragments.Add(new(text.Slice(start, headerLength), () => lines ?? Decompress(compressed, maxRatio).ToArray()));
            }
            catch (JsonException problem)
            {
                throw new InvalidDataException(problem.Message, problem);
            }

            start += length;
        } while (start < text.Length);

        _decompressionBuffer = fragments.Count > 1 ? null : _decompressionBuffer;
        return fragments;
    }

    /// <summary>Decompresses a file into the thread's buffer. The result is valid only until the next call.</summary>
    private static ReadOnlySpan<byte> Decompress(byte[] compressed, double maxRatio)
    {
        using var stream = new GZipStream(new MemoryStream(compressed), CompressionMode.Decompress);
        var text = _decompressionBuffer ??= new();
        text.ResetWrittenCount();
        while (stream.Read(text.GetSpan(4096)) is > 0 and var count)
        {
            if (text.WrittenCount + count > maxRatio * compressed.Length)
            {
                throw new InvalidDataException($"It unpacks to more than {maxRatio:0} times its size (--limit-factor).");
            }

            if (text.WrittenCount + count > MaxContentBytes)
            {
                throw new InvalidDataException("It contains more than 1 GB; merge its parts.");
            }

            text.Advance(count);
        }

        return text.WrittenSpan;
    }
}
