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
            public static async Task<int> SendAsync(HttpRequestMessage request, Func<CancellationToken, Task> beforeConnect, TimeSpan connectTimeout)
            {
                using var http = new HttpClient(
                    new SocketsHttpHandler { UseProxy = false, ConnectCallback = ConnectAsync, ConnectTimeout = connectTimeout });
                return (int)(await http.SendAsync(request)).StatusCode;

                async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken token)
                {
                    await beforeConnect(token);
                    var tcp = new System.Net.Sockets.TcpClient();
                    await tcp.ConnectAsync(context.DnsEndPoint.Host, context.DnsEndPoint.Port, token);
                    return tcp.GetStream();
                }
            }
        }
        """;

    private static readonly Lazy<Task<MethodInfo[]>> Programs = new(CompileBeforeAndAfterAsync);

    /// <summary>The faults apply to consecutive connections. A result is the status, "error" or "timeout", and the number of handled requests.</summary>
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
    public Task A_write_is_handled_at_most_once(string method, string? body, string faults, string before, string after) =>
        AssertResultsAsync(method, body, faults, before, after);

    [Theory]
    [InlineData("0", "200 2")]
    [InlineData("60", "429 1")]
    [InlineData("Fri, 31 Dec 2100 23:59:59 GMT", "429 1")]
    public Task A_response_that_asks_for_a_wait_beyond_the_deadline_reaches_the_caller(string retryAfter, string after) =>
        AssertResultsAsync("GET", body: null, "429 200", "429 1", after, retryAfter);

    [Theory]
    [InlineData("GET", null, "200 1")]
    [InlineData("POST", "body", "200 1")]
    [InlineData("POST", null, "timeout 0")]
    public Task A_connect_timeout_is_retried_like_a_refusal(string method, string? body, string after) =>
        AssertResultsAsync(method, body, "silent 200", "timeout 0", after);

    private static async Task AssertResultsAsync(
        string method,
        string? body,
        string faults,
        string before,
        string after,
        string? retryAfter = null
    )
    {
        var programs = await Programs.Value;

        Assert.Equal(
            [before, after],
            await Task.WhenAll(programs.Select(program => RunAsync(program, method, body, new(faults.Split(' ')), retryAfter)))
        );
    }

    private static async Task<string> RunAsync(
        MethodInfo program,
        string method,
        string? body,
        Queue<string> faults,
        string? retryAfter
    )
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        using var request = new HttpRequestMessage(new(method), $"http://{server.LocalEndpoint}/");
        request.Content = body is null ? null : new StringContent(body + "\n");
        var handled = new List<Task>();
        var status = "error";
        var connectTimeout = faults.Contains("silent") ? TimeSpan.FromSeconds(2) : Timeout.InfiniteTimeSpan;
        try
        {
            status =
                $"{await (Task<int>)program.Invoke(null, [request, (Func<CancellationToken, Task>)ConnectAsync, connectTimeout])!}";
        }
        catch (HttpRequestException) { }
        catch (TaskCanceledException)
        {
            status = "timeout";
        }

        await Task.WhenAll(handled);
        return $"{status} {handled.Count}";

        async Task ConnectAsync(CancellationToken token)
        {
            var fault = faults.Dequeue();
            if (fault == "refuse")
            {
                throw new SocketException((int)SocketError.ConnectionRefused);
            }

            await Task.Delay(fault == "silent" ? Timeout.Infinite : 0, token);
            handled.Add(
                RespondAsync(
                    server,
                    fault,
                    retryAfter is null ? "Location: /" : $"Retry-After: {retryAfter}",
                    lastLine: body ?? ""
                )
            );
        }
    }

    private static async Task RespondAsync(TcpListener server, string fault, string header, string lastLine)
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
                    Encoding.ASCII.GetBytes($"HTTP/1.1 {fault} X\r\n{header}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n")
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
