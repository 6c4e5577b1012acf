using System.Buffers;
using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Spof.Model.Json;

/// <summary>A fragment as it was read from a file: its head, and the bytes of all of it, which are only taken apart on request.</summary>
public sealed class StoredFragment
{
    private readonly ReadOnlyMemory<byte> _body;

    internal StoredFragment(ReadOnlyMemory<byte> lines, int headLength)
    {
        Lines = lines;
        _body = lines[headLength..];
        Head = JsonSerializer.Deserialize(lines.Span[..headLength], SpofJson.Compact.TypeInfo<FragmentHead>()) ?? throw new JsonException("The head is empty.");
        if (Head.FragmentVersion != FragmentHead.Layout || Head.Repository is null || !FragmentHead.IsRepositoryName(Head.Repository))
        {
            throw new JsonException(Head.FragmentVersion != FragmentHead.Layout
                ? $"It has the layout {Head.FragmentVersion}; this version of the tool reads {FragmentHead.Layout}." : "It names no repository.");
        }
    }

    public FragmentHead Head { get; }

    /// <summary>Head and body, each with its line feed.</summary>
    public ReadOnlyMemory<byte> Lines { get; }

    /// <exception cref="JsonException">The body is not what <see cref="FragmentFile.Store"/> makes.</exception>
    public Fragment Open() => new(Head, JsonSerializer.Deserialize(_body.Span, SpofJson.Compact.TypeInfo<FragmentBody>()) ?? throw new JsonException("The body is empty."));
}

/// <summary>
/// The files <c>*.spof.gz</c>: gzip of lines of JSON, a head and a body for each repository, in the order of their names. The same fragments always give the same bytes.
/// </summary>
public static class FragmentFile
{
    public const string Extension = ".spof.gz";

    /// <summary>In bytes, unpacked: many thousand repositories.</summary>
    private const int Largest = 1 << 30;

    /// <summary>The fragment of a repository as it goes into a file: there, the path of each place begins with the name of the repository.</summary>
    public static StoredFragment Store(Fragment fragment)
    {
        var options = new JsonSerializerOptions(SpofJson.Compact) { TypeInfoResolver = SpofJson.Compact.TypeInfoResolver!.WithAddedModifier(PutBelowRepository) };
        var head = JsonSerializer.SerializeToUtf8Bytes(fragment.Head, options.TypeInfo<FragmentHead>());
        return new((byte[])[.. head, (byte)'\n', .. JsonSerializer.SerializeToUtf8Bytes(fragment.Body, options.TypeInfo<FragmentBody>()), (byte)'\n'], head.Length + 1);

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

    /// <exception cref="InvalidDataException">It is no such file, it is cut off, or it is too large.</exception>
    public static List<StoredFragment> Read(Stream stream)
    {
        var (text, fragments) = (Unpack(stream), new List<StoredFragment>());
        do
        {
            var head = text.Span.IndexOf((byte)'\n') + 1;
            var body = text.Span[head..].IndexOf((byte)'\n') + 1;
            try
            {
                fragments.Add(body > 0 ? new(text[..(head + body)], head) : throw new InvalidDataException("It is cut off."));
            }
            catch (JsonException problem)
            {
                throw new InvalidDataException(problem.Message, problem);
            }

            text = text[(head + body)..];
        }
        while (!text.IsEmpty);

        return fragments;
    }

    private static ReadOnlyMemory<byte> Unpack(Stream stream)
    {
        using var packed = new GZipStream(stream, CompressionMode.Decompress, leaveOpen: true);
        var text = new ArrayBufferWriter<byte>((int)Math.Clamp(stream.Length * 16, 1024, 64 << 20));
        while (packed.Read(text.GetSpan()) is > 0 and var count)
        {
            text.Advance(text.WrittenCount + count <= Largest ? count : throw new InvalidDataException("It holds more than 1 GB; merge its parts."));
        }

        return text.WrittenMemory;
    }
}
