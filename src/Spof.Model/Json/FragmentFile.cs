using System.Buffers;
using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Spof.Model.Json;

/// <summary>A serialized fragment. Its header is parsed immediately, and its body only on request.</summary>
public sealed class StoredFragment
{
    private readonly Func<ReadOnlyMemory<byte>> _lines;
    private readonly int _headLength;

    internal StoredFragment(ReadOnlySpan<byte> head, Func<ReadOnlyMemory<byte>> lines)
    {
        (_lines, _headLength) = (lines, head.Length);
        Head = JsonSerializer.Deserialize(head, SpofJson.Compact.TypeInfo<FragmentHead>())
            ?? throw new JsonException("The header is empty.");
        if (
            Head.FragmentVersion != FragmentHead.Layout
            || Head.Repository is null
            || !FragmentHead.IsRepositoryName(Head.Repository)
        )
        {
            throw new JsonException(
                Head.FragmentVersion != FragmentHead.Layout
                    ? $"It has format version {Head.FragmentVersion}; this version of the tool reads {FragmentHead.Layout}."
                    : "It has no repository name."
            );
        }
    }

    public FragmentHead Head { get; }

    /// <summary>The UTF-8 JSON of the header and the body, each followed by a line feed.</summary>
    public ReadOnlyMemory<byte> Lines => _lines();

    /// <summary>Deserializes the complete fragment.</summary>
    /// <exception cref="JsonException">The body was not created by <see cref="FragmentFile.Store"/>.</exception>
    public Fragment Open() =>
        new(
            Head,
            JsonSerializer.Deserialize(Lines.Span[_headLength..], SpofJson.Compact.TypeInfo<FragmentBody>())
                ?? throw new JsonException("The body is empty.")
        );
}

/// <summary>
/// Reads and writes <c>*.spof.gz</c> files: gzipped JSON Lines with a header and a body for each repository, sorted by name.
/// The same fragments always produce the same bytes.
/// </summary>
public static class FragmentFile
{
    public const string Extension = ".spof.gz";

    /// <summary>The maximum uncompressed size in bytes, which is enough for many thousands of repositories.</summary>
    private const int Largest = 1 << 30;

    /// <summary>The decompression buffer, which is reused for each file that the thread reads.</summary>
    [ThreadStatic]
    private static ArrayBufferWriter<byte>? _unpacked;

    /// <summary>Serializes a fragment, and prefixes the path of each source position with the repository name.</summary>
    public static StoredFragment Store(Fragment fragment)
    {
        var options = new JsonSerializerOptions(SpofJson.Compact)
        {
            TypeInfoResolver = SpofJson.Compact.TypeInfoResolver!.WithAddedModifier(PutBelowRepository),
        };
        var head = JsonSerializer.SerializeToUtf8Bytes(fragment.Head, options.TypeInfo<FragmentHead>());
        byte[] lines =
        [
            .. head,
            (byte)'\n',
            .. JsonSerializer.SerializeToUtf8Bytes(fragment.Body, options.TypeInfo<FragmentBody>()),
            (byte)'\n',
        ];
        return new(head, () => lines);

        void PutBelowRepository(JsonTypeInfo type)
        {
            foreach (var path in type.Properties.Where(p => type.Type == typeof(SourcePosition) && p.Name == "path"))
            {
                path.Get = place => $"{fragment.Head.Repository}/{((SourcePosition)place).Path}";
            }
        }
    }

    /// <summary>Writes the fragments to a compressed file, sorted by repository name.</summary>
    public static void Write(Stream stream, IEnumerable<StoredFragment> fragments)
    {
        using var packed = new GZipStream(stream, CompressionLevel.Optimal, leaveOpen: true);
        foreach (var fragment in fragments.OrderBy(f => f.Head.Repository, StringComparer.Ordinal))
        {
            packed.Write(fragment.Lines.Span);
        }
    }

    /// <summary>Reads the fragments of a compressed file.</summary>
    /// <param name="stream">The content of the file.</param>
    /// <param name="maxRatio">The maximum ratio of uncompressed to compressed size. The content is also limited to 1 GB.</param>
    /// <exception cref="InvalidDataException">The file is not a fragment file, is truncated, or is too large.</exception>
    public static List<StoredFragment> Read(Stream stream, double maxRatio = double.PositiveInfinity)
    {
        var packed = new byte[
            stream.Length <= Largest ? stream.Length : throw new InvalidDataException("It is larger than 1 GB.")
        ];
        stream.ReadExactly(packed);
        var text = Unpack(packed, maxRatio);
        var (fragments, start) = (new List<StoredFragment>(), 0);
        do
        {
            var head = text[start..].IndexOf((byte)'\n') + 1;
            var bodyEnd = text[(start + head)..].IndexOf((byte)'\n');
            if (bodyEnd < 0)
            {
                throw new InvalidDataException("It is truncated.");
            }

            var length = head + bodyEnd + 1;

            // A file's only fragment stays compressed until it is opened. Few are opened when only one repository changed.
            var lines = length == text.Length ? null : text.Slice(start, length).ToArray();
            try
            {
                fragments.Add(new(text.Slice(start, head), () => lines ?? Unpack(packed, maxRatio).ToArray()));
            }
            catch (JsonException problem)
            {
                throw new InvalidDataException(problem.Message, problem);
            }

            start += length;
        } while (start < text.Length);

        _unpacked = fragments.Count > 1 ? null : _unpacked;
        return fragments;
    }

    /// <summary>Decompresses a file into the thread's buffer. The result is valid only until the next call.</summary>
    private static ReadOnlySpan<byte> Unpack(byte[] packed, double maxRatio)
    {
        using var stream = new GZipStream(new MemoryStream(packed), CompressionMode.Decompress);
        var text = _unpacked ??= new();
        text.ResetWrittenCount();
        while (stream.Read(text.GetSpan(4096)) is > 0 and var count)
        {
            if (text.WrittenCount + count > maxRatio * packed.Length)
            {
                throw new InvalidDataException($"It unpacks to more than {maxRatio:0} times its size (--limit-factor).");
            }

            text.Advance(
                text.WrittenCount + count <= Largest
                    ? count
                    : throw new InvalidDataException("It contains more than 1 GB; merge its parts.")
            );
        }

        return text.WrittenSpan;
    }
}
