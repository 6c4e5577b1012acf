using System.Buffers;
using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Spof.Model.Json;

/// <summary>A fragment as it was read from a file: its head, and the bytes of all of it, which are only taken apart on request.</summary>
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

    /// <summary>Head and body, each with its line feed.</summary>
    public ReadOnlyMemory<byte> Lines => _lines();

    /// <exception cref="JsonException">The body is not what <see cref="FragmentFile.Store"/> makes.</exception>
    public Fragment Open() =>
        new(
            Head,
            JsonSerializer.Deserialize(Lines.Span[_headLength..], SpofJson.Compact.TypeInfo<FragmentBody>())
                ?? throw new JsonException("The body is empty.")
        );
}

/// <summary>
/// The files <c>*.spof.gz</c>: gzip of lines of JSON, a head and a body for each repository, in the order of their names. The same fragments always give the same bytes.
/// </summary>
public static class FragmentFile
{
    public const string Extension = ".spof.gz";

    /// <summary>In bytes, unpacked: many thousand repositories.</summary>
    private const int Largest = 1 << 30;

    /// <summary>What the last file of this thread was unpacked into.</summary>
    [ThreadStatic]
    private static ArrayBufferWriter<byte>? _unpacked;

    /// <summary>The fragment of a repository as it goes into a file: there, the path of each place begins with the name of the repository.</summary>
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

    public static void Write(Stream stream, IEnumerable<StoredFragment> fragments)
    {
        using var packed = new GZipStream(stream, CompressionLevel.Optimal, leaveOpen: true);
        foreach (var fragment in fragments.OrderBy(f => f.Head.Repository, StringComparer.Ordinal))
        {
            packed.Write(fragment.Lines.Span);
        }
    }

    /// <param name="stream">The file.</param>
    /// <param name="maxRatio">How many times larger than the file its content may be. No content may be larger than 1 GB.</param>
    /// <exception cref="InvalidDataException">It is no such file, it is cut off, or it is too large.</exception>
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
            var length =
                head
                + (
                    text[(start + head)..].IndexOf((byte)'\n') is >= 0 and var body
                        ? body + 1
                        : throw new InvalidDataException("It is truncated.")
                );

            // The only fragment of a file stays packed until somebody opens it, which for one changed repository few are.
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

    /// <summary>It holds until the next call.</summary>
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
