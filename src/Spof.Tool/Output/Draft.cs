using System.Text;
using Spof.Files;

namespace Spof.Tool.Output;

/// <summary>Buffers a rendered report until it is written to its destination.</summary>
/// <remarks>
/// A large report is buffered in a file to save memory. If possible, that file is next to the destination, so the content is
/// written only once. Otherwise it is an anonymous temporary file that is deleted however the process ends.
/// </remarks>
internal sealed class Draft : IDisposable
{
    /// <summary>The size above which the content is moved from memory to a file.</summary>
    private const int LongestInMemory = 4 * 1024 * 1024;

    /// <summary>The file buffer size, in bytes. Writing whole pages is cheaper than writing partial ones.</summary>
    private const int WrittenAtOnce = 1024 * 1024;

    private readonly Stream _content;

    /// <summary>The temporary file next to the destination; null if the content is buffered elsewhere.</summary>
    private readonly PendingFile? _waiting;

    private Draft(Stream content, PendingFile? waiting) => (_content, _waiting) = (content, waiting);

    /// <summary>Creates a buffer with the content that a callback writes.</summary>
    /// <param name="write">Writes the content.</param>
    /// <param name="place">The path of the destination file; null if the destination is not a file.</param>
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

    /// <summary>A write-only stream that moves its content from memory to a file when it exceeds a size limit.</summary>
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

        /// <summary>Returns the underlying stream with all written content. Do not use this stream afterwards.</summary>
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
                // No temporary file can be created, so the content stays in memory.
                _longestInMemory = long.MaxValue;
                return;
            }

            memory.WriteTo(_target);
        }

        /// <summary>
        /// Creates a temporary file next to the destination, or returns null if that cannot be replaced safely.
        /// </summary>
        /// <remarks>An existing destination of length 0 may be a device or a pipe.</remarks>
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
