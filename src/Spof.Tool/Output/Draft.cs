using System.Text;

namespace Spof.Tool.Output;

/// <summary>
/// An output before it is written. A long one waits in a file that has no name and is gone with this process, however that ends: the answer
/// about a large system would fill the memory.
/// </summary>
internal sealed class Draft : IDisposable
{
    /// <summary>What is kept in memory at most, in bytes.</summary>
    private const int LongestInMemory = 4 * 1024 * 1024;

    /// <summary>Bytes that go to the file at once. Parts of a page would cost the system more than whole ones.</summary>
    private const int WrittenAtOnce = 1024 * 1024;

    private readonly Stream _content;

    private Draft(Stream content) => _content = content;

    public static Draft WriteDraft(Action<Stream> write)
    {
        var content = new SpillingStream(LongestInMemory);
        try
        {
            write(content);
            return new Draft(content.Written());
        }
        catch
        {
            content.Dispose();
            throw;
        }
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

    public void Dispose() => _content.Dispose();

    /// <summary>Moves to a file when it grows long.</summary>
    private sealed class SpillingStream(int longestInMemory) : Stream
    {
        private long _longestInMemory = longestInMemory;
        private Stream _target = new MemoryStream();

        public override bool CanRead => false;

        public override bool CanSeek => false;

        public override bool CanWrite => true;

        public override long Length => _target.Length;

        public override long Position { get => _target.Position; set => throw new NotSupportedException(); }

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

        public override void Flush()
        {
        }

        public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

        public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

        public override void SetLength(long value) => throw new NotSupportedException();

        protected override void Dispose(bool disposing)
        {
            if (disposing)
            {
                _target.Dispose();
            }

            base.Dispose(disposing);
        }

        private void MoveToFile(MemoryStream memory)
        {
            try
            {
                _target = Unnamed();
            }
            catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
            {
                // Without a place for files of a moment, the memory has to do.
                _longestInMemory = long.MaxValue;
                return;
            }

            memory.WriteTo(_target);
        }

        private static FileStream Unnamed()
        {
            var path = Path.Join(Path.GetTempPath(), $"spof-{Guid.NewGuid():N}");
            var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.ReadWrite, Options = FileOptions.DeleteOnClose, BufferSize = WrittenAtOnce };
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
