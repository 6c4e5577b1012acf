using System.Net;
using System.Net.Sockets;
using System.Reflection;
using System.Text;
using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.CodeFixes;

/// <summary>Runs a program before and after the fix of SPOF3001, and counts the requests that a server on loopback handles.</summary>
/// <remarks>After a 303, the second request is the GET of the redirect.</remarks>
public sealed class HttpRetriesUnderFaultsTests
{
    private const string Client = """
        public static class Client
        {
            public static async Task<int> SendAsync(HttpRequestMessage request, Action beforeConnect)
            {
                using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false, ConnectCallback = ConnectAsync });
                return (int)(await http.SendAsync(request)).StatusCode;

                async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken token)
                {
                    var tcp = new System.Net.Sockets.TcpClient();
                    beforeConnect();
                    await tcp.ConnectAsync(context.DnsEndPoint.Host, context.DnsEndPoint.Port, token);
                    return tcp.GetStream();
                }
            }
        }
        """;

    private static readonly Lazy<Task<MethodInfo[]>> Programs = new(CompileBeforeAndAfterAsync);

    /// <summary>The faults apply to consecutive connections. A result is the status, or "error", and the number of handled requests.</summary>
    [Theory]
    [InlineData("POST", "body", "200", "200 1", "200 1")]
    [InlineData("POST", "body", "refuse 200", "error 0", "200 1")]
    [InlineData("POST", "body", "close 200", "error 1", "error 1")]
    [InlineData("POST", "body", "503 200", "503 1", "503 1")]
    [InlineData("POST", "body", "303 refuse 200", "error 1", "200 2")]
    [InlineData("POST", null, "close refuse 200", "error 1", "error 1")]
    [InlineData("GET", null, "refuse 200", "error 0", "200 1")]
    [InlineData("GET", null, "503 200", "503 1", "200 2")]
    [InlineData("GET", null, "500 200", "500 1", "200 2")]
    [InlineData("GET", null, "404 200", "404 1", "404 1")]
    public async Task A_write_is_handled_at_most_once(string method, string? body, string faults, string before, string after)
    {
        var programs = await Programs.Value;

        Assert.Equal(
            [before, after],
            await Task.WhenAll(programs.Select(program => RunAsync(program, method, body, new(faults.Split(' ')))))
        );
    }

    private static async Task<string> RunAsync(MethodInfo program, string method, string? body, Queue<string> faults)
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        using var request = new HttpRequestMessage(new(method), $"http://{server.LocalEndpoint}/");
        request.Content = body is null ? null : new StringContent(body + "\n");
        var handled = new List<Task>();
        var status = "error";
        try
        {
            status = $"{await (Task<int>)program.Invoke(null, [request, (Action)Connect])!}";
        }
        catch (HttpRequestException) { }

        await Task.WhenAll(handled);
        return $"{status} {handled.Count}";

        void Connect()
        {
            var fault = faults.Dequeue();
            if (fault == "refuse")
            {
                throw new SocketException((int)SocketError.ConnectionRefused);
            }

            handled.Add(RespondAsync(server, fault, lastLine: body ?? ""));
        }
    }

    private static async Task RespondAsync(TcpListener server, string fault, string lastLine)
    {
        using var connection = await server.AcceptTcpClientAsync();
        using var reader = new StreamReader(connection.GetStream());
        lastLine = (await reader.ReadLineAsync())!.StartsWith("GET", StringComparison.Ordinal) ? "" : lastLine;
        while (await reader.ReadLineAsync() is { } line && line != lastLine) { }

        if (fault != "close")
        {
            await connection
                .GetStream()
                .WriteAsync(
                    Encoding.ASCII.GetBytes(
                        $"HTTP/1.1 {fault} X\r\nLocation: /\r\nConnection: close\r\nContent-Length: 0\r\n\r\n"
                    )
                );
        }
    }

    private static async Task<MethodInfo[]> CompileBeforeAndAfterAsync()
    {
        var solution = new FixSolution(new UnprotectedClientCodeFix()).AddLibrary(Client);
        var before = await CompileAsync(solution);
        await solution.FixAllAsync();
        return [before, await CompileAsync(solution)];
    }

    private static async Task<MethodInfo> CompileAsync(FixSolution solution)
    {
        using var image = new MemoryStream();
        Assert.True((await solution.Solution.Projects.Single().GetCompilationAsync())!.Emit(image).Success);
        return Assembly.Load(image.ToArray()).GetType("Client")!.GetMethod("SendAsync")!;
    }
}
