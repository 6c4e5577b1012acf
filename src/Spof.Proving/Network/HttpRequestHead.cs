using System.Text;

namespace Spof.Proving.Network;

/// <summary>The request line and the header lines of an HTTP/1.1 request.</summary>
internal sealed record HttpRequestHead(string Method, string Target, ImmutableArray<string> HeaderLines)
{
    private const int MaxLength = 64 * 1024;

    /// <summary>Gets the target without its query.</summary>
    public string Path => Target.Split('?')[0];

    /// <summary>Reads exactly the head, so that the body stays in the stream.</summary>
    /// <exception cref="IOException">The stream ends early, or does not start with an HTTP request.</exception>
    public static async Task<HttpRequestHead> ReadAsync(Stream stream)
    {
        var bytes = new byte[MaxLength];
        var length = 0;
        while (!bytes.AsSpan(0, length).EndsWith("\r\n\r\n"u8))
        {
            if (length == MaxLength)
            {
                throw new IOException("The request head is too long.");
            }

            await stream.ReadExactlyAsync(bytes.AsMemory(length++, 1));
        }

        var lines = Encoding.Latin1.GetString(bytes, 0, length).Split("\r\n", StringSplitOptions.RemoveEmptyEntries);
        return lines.FirstOrDefault()?.Split(' ') is [var method, var target, _]
            ? new(method, target, [.. lines[1..]])
            : throw new IOException("The request line is invalid.");
    }

    /// <summary>Formats the head for a connection that ends after this request.</summary>
    public byte[] FormatAsLastRequest(string target)
    {
        var headers = HeaderLines.Where(line => !line.StartsWith("Connection:", StringComparison.OrdinalIgnoreCase));
        string[] lines = [$"{Method} {target} HTTP/1.1", .. headers, "Connection: close", "", ""];
        return Encoding.Latin1.GetBytes(string.Join("\r\n", lines));
    }
}
