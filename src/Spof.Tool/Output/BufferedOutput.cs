using System.Text;
using Spof.Files;

namespace Spof.Tool.Output;

/// <summary>Buffers a rendered report until it is written to its destination.</summary>
/// <remarks>
/// A large report is buffered in a file to save memory. If possible, that file is next to the destination, so the content is
/// written only once. Otherwise it is an anonymous temporary file that is deleted however the process ends.
/// </remarks>
internal sealed class BufferedOutput : IDisposable
{
    /// <summary>The size above which the content is moved from memory to a file.</summary>
    private const int MaxInMemoryBytes = 4 * 1024 * 1024;

    /// <summary>The file buffer size, in bytes. Writing whole pages is cheaper than writing partial ones.</summary>
    private const int FileBufferSize = 1024 * 1024;

    private readonly Stream _content;

    /// <summary>The temporary file next to the destination; null if the content is buffered elsewhere.</summary>
    private readonly AtomicFileWriter? _pendingFile;

    private BufferedOutput(Stream content, AtomicFileWriter? pendingFile) => (_content, _pendingFile) = (content, pendingFile);

    /// <summary>Creates a buffer with the content that a callback writes.</summary>
    /// <param name="write">Writes the content.</param>
    /// <param name="destinationPath">The path of the destination file; null if the destination is not a file.</param>
    public static BufferedOutput Create(Action<Stream> write, string? destinationPath = null)
    {
        var content = new SpillingStream(MaxInMemoryBytes, destinationPath);
        try
        {
            write(content);
            return new BufferedOutput(content.GetUnderlyingStream(), content.PendingDestinationFile);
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
        if (_pendingFile is null)
        {
            OutputFile.Write(path, CopyTo);
            return;
        }

        _pendingFile.Commit();
    }

    public void CopyTo(Stream stream)
    {
        _content.Position = 0;
        _content.CopyTo(stream, FileBufferSize);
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

    public void Dispose() => DisposeBuffers(_content, _pendingFile);

    private static void DisposeBuffers(Stream content, AtomicFileWriter? pendingFile)
    {
        pendingFile?.Dispose();
        content.Dispose();
    }

    /// <summary>A write-only stream that moves its content from memory to a file when it exceeds a size limit.</summary>
    private sealed class SpillingStream(int maxInMemoryBytes, string? destinationPath) : Stream
    {
        private long _maxInMemoryBytes = maxInMemoryBytes;
        private Stream _target = new MemoryStream();

        public AtomicFileWriter? PendingDestinationFile { get; private set; }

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
        public Stream GetUnderlyingStream() => _target;

        public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

        public override void Write(ReadOnlySpan<byte> buffer)
        {
            if (_target is MemoryStream memory && memory.Length + buffer.Length > _maxInMemoryBytes)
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
                DisposeBuffers(_target, PendingDestinationFile);
            }

            base.Dispose(disposing);
        }

        private void MoveToFile(MemoryStream memory)
        {
            try
            {
                _target = TryCreateFileNextToDestination() ?? CreateAnonymousTemporaryFile();
            }
            catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
            {
                // No temporary file can be created, so the content stays in memory.
                _maxInMemoryBytes = long.MaxValue;
                return;
            }

            memory.WriteTo(_target);
        }

        /// <summary>
        /// Creates a temporary file next to the destination, or returns null if the destination cannot be replaced safely.
        /// </summary>
        /// <remarks>An existing destination of length 0 may be a device or a pipe.</remarks>
        private FileStream? TryCreateFileNextToDestination()
        {
            if (destinationPath is null || !CanReplaceSafely(new FileInfo(destinationPath)))
            {
                return null;
            }

            PendingDestinationFile = new AtomicFileWriter(CommandLinePath.Validate(destinationPath), bufferSize: FileBufferSize);
            return PendingDestinationFile.Stream;
        }

        private static bool CanReplaceSafely(FileInfo destination)
        {
            var mayBeDeviceOrPipe = destination is { Exists: true, Length: 0 };
            return !mayBeDeviceOrPipe
                && destination.LinkTarget is null
                && destination is not { Directory.Exists: false }
                && destination is not { IsReadOnly: true, Exists: true };
        }

        private static FileStream CreateAnonymousTemporaryFile()
        {
            var path = Path.Join(Path.GetTempPath(), $"spof-{Guid.NewGuid():N}");
            var options = new FileStreamOptions
            {
                Mode = FileMode.CreateNew,
                Access = FileAccess.ReadWrite,
                Options = FileOptions.DeleteOnClose,
                BufferSize = FileBufferSize,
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
