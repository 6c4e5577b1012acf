using System.Text;
using Spof.Files;

namespace Spof.Tool.Output;

/// <summary>
/// An output before it is written. A long one waits in a file, for the answer about a large system would fill the memory: beside the file that it is to become, so that it is
/// written only once; else in one that has no name and is gone with this process, however that ends.
/// </summary>
internal sealed class Draft : IDisposable
{
    /// <summary>What is kept in memory at most, in bytes.</summary>
    private const int LongestInMemory = 4 * 1024 * 1024;

    /// <summary>Bytes that go to the file at once. Parts of a page would cost the system more than whole ones.</summary>
    private const int WrittenAtOnce = 1024 * 1024;

    private readonly Stream _content;

    /// <summary>The file beside its place that holds it; null for any other.</summary>
    private readonly PendingFile? _waiting;

    private Draft(Stream content, PendingFile? waiting) => (_content, _waiting) = (content, waiting);

    /// <param name="write">Writes it.</param>
    /// <param name="place">The file that it is to become; null where it goes elsewhere.</param>
    public static Draft WriteDraft(Action<Stream> write, string? place = null)
    {
        var content = new SpillingStream(LongestInMemory, place);
        try
        {
            write(content);
            return new Draft(content.Written(), content.Waiting);
        }
        catch
        {
            content.Dispose();
            throw;
        }
    }

    /// <inheritdoc cref="OutputFile.Write"/>
    public void WriteTo(string path)
    {
        if (_waiting is null)
        {
            OutputFile.Write(path, CopyTo);
            return;
        }

        _waiting.Commit();
    }

    public void CopyTo(Stream stream)
    {
        _content.Position = 0;
        _content.CopyTo(stream, WrittenAtOnce);
    }

    public void CopyTo(TextWriter writer)
    {
        _content.Position = 0;
        using var reader = new StreamReader(_content, Encoding.UTF8, detectEncodingFromByteOrderMarks: false, leaveOpen: true);
        var buffer = new char[16 * 1024];
        while (reader.ReadBlock(buffer) is > 0 and var count)
        {
            writer.Write(buffer, 0, count);
        }
    }

    public void Dispose() => Remove(_content, _waiting);

    private static void Remove(Stream content, PendingFile? waiting)
    {
        waiting?.Dispose();
        content.Dispose();
    }

    /// <summary>Moves to a file when it grows long.</summary>
    private sealed class SpillingStream(int longestInMemory, string? place) : Stream
    {
        private long _longestInMemory = longestInMemory;
        private Stream _target = new MemoryStream();

        public PendingFile? Waiting { get; private set; }

        public override bool CanRead => false;

        public override bool CanSeek => false;

        public override bool CanWrite => true;

        public override long Length => _target.Length;

        public override long Position
        {
            get => _target.Position;
            set => throw new NotSupportedException();
        }

        /// <summary>All that was written; this stream is of no more use then.</summary>
        public Stream Written() => _target;

        public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

        public override void Write(ReadOnlySpan<byte> buffer)
        {
            if (_target is MemoryStream memory && memory.Length + buffer.Length > _longestInMemory)
            {
                MoveToFile(memory);
            }

            _target.Write(buffer);
        }

        public override void Flush() { }

        public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

        public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

        public override void SetLength(long value) => throw new NotSupportedException();

        protected override void Dispose(bool disposing)
        {
            if (disposing)
            {
                Remove(_target, Waiting);
            }

            base.Dispose(disposing);
        }

        private void MoveToFile(MemoryStream memory)
        {
            try
            {
                _target = BesideItsPlace() ?? Unnamed();
            }
            catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
            {
                // Without a place for files of a moment, the memory has to do.
                _longestInMemory = long.MaxValue;
                return;
            }

            memory.WriteTo(_target);
        }

        /// <summary>Null where its place may be no regular file: those have the length 0.</summary>
        private FileStream? BesideItsPlace()
        {
            if (
                place is null
                || new FileInfo(place)
                    is not ({ Exists: false } or { Length: > 0 })
                        or { LinkTarget: not null }
                        or { Directory.Exists: false }
                        or { IsReadOnly: true, Exists: true }
            )
            {
                return null;
            }

            Waiting = new PendingFile(NamedPath.Check(place), bufferSize: WrittenAtOnce);
            return Waiting.Stream;
        }

        private static FileStream Unnamed()
        {
            var path = Path.Join(Path.GetTempPath(), $"spof-{Guid.NewGuid():N}");
            var options = new FileStreamOptions
            {
                Mode = FileMode.CreateNew,
                Access = FileAccess.ReadWrite,
                Options = FileOptions.DeleteOnClose,
                BufferSize = WrittenAtOnce,
            };
            if (OperatingSystem.IsWindows())
            {
                return new FileStream(path, options);
            }

            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
            var file = new FileStream(path, options);
            File.Delete(path);
            return file;
        }
    }
}
