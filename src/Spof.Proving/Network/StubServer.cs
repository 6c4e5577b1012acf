using System.IO.Enumeration;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Spof.Proving.Network;

/// <summary>A response that the user wrote for a third party.</summary>
/// <param name="Request">The method and path to answer. <c>*</c> matches any text.</param>
/// <param name="Status">The HTTP status code.</param>
/// <param name="ContentType">The media type of the body.</param>
/// <param name="Body">The body.</param>
internal sealed record StubResponse(string Request, int Status, string ContentType, string Body)
{
    public bool Matches(HttpRequestHead head) => FileSystemName.MatchesSimpleExpression(Request, $"{head.Method} {head.Path}");
}

/// <summary>Stands in for a third party. It serves HTTP and HTTPS on the same port, and answers other requests with 404.</summary>
internal sealed class StubServer : IDisposable
{
    private const byte TlsHandshakeRecord = 0x16;
    private static readonly StubResponse NotFound = new("*", 404, "text/plain", "");

    private readonly Socket _listener = Loopback.Bind(Loopback.AnyPort);
    private readonly Func<HttpRequestHead, StubResponse?> _findResponse;
    private readonly X509Certificate2 _certificate;

    /// <summary>Starts the server.</summary>
    public StubServer(Func<HttpRequestHead, StubResponse?> findResponse, X509Certificate2 certificate)
    {
        (_findResponse, _certificate) = (findResponse, certificate);
        EndPoint = (IPEndPoint)_listener.LocalEndPoint!;
        _ = Loopback.ServeAsync(_listener, ServeAsync);
    }

    public IPEndPoint EndPoint { get; }

    public bool HasUnmatchedRequests { get; private set; }

    /// <summary>Creates a self-signed certificate for one run. Only the started programs trust it.</summary>
    public static X509Certificate2 CreateCertificate(IEnumerable<string> hosts)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=spof stub", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        foreach (var host in hosts.Append("localhost").Where(host => Uri.CheckHostName(host) == UriHostNameType.Dns))
        {
            names.AddDnsName(host);
        }

        request.CertificateExtensions.Add(names.Build());
        var now = DateTimeOffset.UtcNow;
        return request.CreateSelfSigned(now.AddHours(-1), now.AddDays(1));
    }

    public void Dispose() => _listener.Dispose();

    private async Task ServeAsync(Socket socket)
    {
        var firstByte = new byte[1];
        await socket.ReceiveAsync(firstByte, SocketFlags.Peek);
        await using var network = new NetworkStream(socket);
        if (firstByte[0] != TlsHandshakeRecord)
        {
            await RespondAsync(network);
            return;
        }

        try
        {
            await using var tls = new SslStream(network);
            await tls.AuthenticateAsServerAsync(_certificate);
            await RespondAsync(tls);
        }
        catch (AuthenticationException)
        {
            // The client does not trust the certificate. Its request fails, and the trace reports that.
        }
    }

    private async Task RespondAsync(Stream stream)
    {
        var response = _findResponse(await HttpRequestHead.ReadAsync(stream)) ?? NotFound;
        HasUnmatchedRequests |= ReferenceEquals(response, NotFound);
        var body = Encoding.UTF8.GetBytes(response.Body);
        var responseHead =
            $"HTTP/1.1 {response.Status} Stub\r\nContent-Type: {response.ContentType}\r\nContent-Length: {body.Length}\r\nConnection: close\r\n\r\n";
        await stream.WriteAsync((byte[])[.. Encoding.Latin1.GetBytes(responseHead), .. body]);

        // Closing a socket with an unread request body would reset the connection.
        await stream.CopyToAsync(Stream.Null);
    }
}
