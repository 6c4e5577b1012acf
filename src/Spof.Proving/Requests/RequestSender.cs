using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Text;
using Spof.Files;
using Spof.Proving.Planning;

namespace Spof.Proving.Requests;

/// <summary>Sends a prepared request to one copy of its program.</summary>
/// <param name="copy">The endpoint of the copy.</param>
/// <param name="hasCookies">False to leave out all cookies.</param>
internal delegate Task<Answer> Query(IPEndPoint copy, bool hasCookies = true);

/// <summary>Sends requests to the started programs. It follows no redirect and uses no proxy, so it stays on loopback.</summary>
/// <param name="root">The repository, which contains the files that requests send.</param>
/// <param name="getEndPoint">Returns the endpoint of a program.</param>
/// <param name="defaultHeaders">The headers for each request that has none of that name, and is not a <c>@setup</c> request.</param>
internal sealed class RequestSender(
    ScanRoot root,
    Func<PlannedProgram, IPEndPoint> getEndPoint,
    IEnumerable<KeyValuePair<string, string>> defaultHeaders
) : IDisposable
{
    /// <summary>The time limit for requests that prepare others.</summary>
    private static readonly TimeSpan PreparationLimit = TimeSpan.FromSeconds(30);

    private readonly HttpClient _client = new(
        new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseProxy = false,
            UseCookies = false,
            AutomaticDecompression = DecompressionMethods.All,
        }
    )
    {
        Timeout = Timeout.InfiniteTimeSpan,
    };
    private readonly ConcurrentDictionary<string, SavedResponse> _responses = new();
    private CookieCollection _cookies = [];

    /// <summary>Gets a value indicating whether new cookies of any request of the user are kept, as a browser keeps a session.</summary>
    public bool KeepsNewCookies { get; init; }

    /// <summary>Gets the values of the headers and cookies, and the words in them, which no output may show.</summary>
    public IEnumerable<string> Secrets =>
        defaultHeaders
            .Select(header => header.Value)
            .Concat(_cookies.Select(cookie => cookie.Value))
            .Select(value => value.Split(' ')[^1])
            .Where(value => value.Length > 0);

    /// <summary>Sends the <c>@before</c> requests to the program's present process. Returns null if one fails.</summary>
    public async Task<Query?> PrepareQueryAsync(PlannedRequest request, CancellationToken cancellationToken)
    {
        var prepared = new VariableScope(_responses, _cookies);
        if (await SendPreparationsAsync(request, prepared, cancellationToken) is not null)
        {
            return null;
        }

        // Behind a load balancer, all instances see the same host name. It may be part of a body.
        var host = ("Host", $"{getEndPoint(request.Program)}");
        var withHost = request with { Definition = request.Definition with { Headers = [.. request.Definition.Headers, host] } };
        return async (copy, hasCookies) =>
        {
            var scope = prepared.Copy(hasCookies);
            var outcome = await SendAsync(withHost, scope, PreparationLimit, cancellationToken, copy);
            return Answer.Create(outcome, scope.LastResponse?.Body);
        };
    }

    /// <summary>Sends the <c>@before</c> requests for one repetition of a request. They need their dependencies.</summary>
    /// <returns>A function that sends the request itself, with a time limit.</returns>
    public async Task<Func<TimeSpan, Task<Outcome>>> PrepareAsync(PlannedRequest request, CancellationToken cancellationToken)
    {
        var scope = new VariableScope(_responses, _cookies);
        if (await SendPreparationsAsync(request, scope, cancellationToken) is { } failure)
        {
            return _ => Task.FromResult(failure);
        }

        return async limit =>
        {
            var outcome = await SendAsync(request, scope, limit, cancellationToken);
            if (outcome.IsSuccess)
            {
                Remember(request.Definition, scope);
            }

            return outcome;
        };
    }

    /// <summary>Sends a request once, and returns its response; null if there is none.</summary>
    /// <param name="request">The request.</param>
    /// <param name="signIn">Returns the path that completes a sign-in for the URL of a redirect, or null. Its cookies are kept.</param>
    /// <param name="limit">The time limit.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    public async Task<(Outcome Outcome, SavedResponse? Response)> FetchAsync(
        PlannedRequest request,
        Func<string, string?> signIn,
        TimeSpan limit,
        CancellationToken cancellationToken
    )
    {
        var scope = new VariableScope(_responses, _cookies);
        var outcome = await SendAsync(request, scope, limit, cancellationToken);
        var response = scope.LastResponse;
        var location = outcome.Status is >= 300 and < 400 ? response?.Headers.GetValueOrDefault("Location") : null;
        if (location is not null && signIn(location) is { } callback)
        {
            await SendAsync(new(new("GET", callback), request.Program, callback), scope, limit, cancellationToken);
            _cookies = scope.Cookies.GetAllCookies();
        }

        return (outcome, response);
    }

    public void Dispose() => _client.Dispose();

    /// <summary>Keeps the first successful response, so that the data of later requests does not depend on an outage.</summary>
    private void Remember(RequestDefinition request, VariableScope scope)
    {
        if (request.Name is { } name)
        {
            _responses.TryAdd(name, scope.Responses[name]);
        }

        if (request.IsSetup)
        {
            _cookies = scope.Cookies.GetAllCookies();
        }
        else if (KeepsNewCookies && request.At is not null)
        {
            _cookies = [.. _cookies.UnionBy(scope.Cookies.GetAllCookies(), cookie => cookie.Name)];
        }
    }

    /// <returns>The outcome of the first preparation that fails; null if all succeed.</returns>
    private async Task<Outcome?> SendPreparationsAsync(
        PlannedRequest request,
        VariableScope scope,
        CancellationToken cancellationToken
    )
    {
        foreach (var before in request.Before)
        {
            var outcome = await SendPreparationsAsync(before, scope, cancellationToken)
                ?? await SendAsync(before, scope, PreparationLimit, cancellationToken);
            if (!outcome.IsSuccess)
            {
                return outcome with
                {
                    Kind = OutcomeKind.NotSent,
                    Description = $"@before {before.Definition.Name}: {outcome.Description}",
                };
            }
        }

        return null;
    }

    private async Task<Outcome> SendAsync(
        PlannedRequest request,
        VariableScope scope,
        TimeSpan limit,
        CancellationToken cancellationToken,
        IPEndPoint? endPoint = null
    )
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(limit);
        var watch = Stopwatch.StartNew();
        int? status = null;
        try
        {
            using var message = CreateMessage(request, scope, endPoint ?? getEndPoint(request.Program));
            using var response = await _client.SendAsync(message, HttpCompletionOption.ResponseHeadersRead, timeout.Token);
            status = (int)response.StatusCode;
            var body = Encoding.UTF8.GetString(await response.Content.ReadAsByteArrayAsync(timeout.Token));
            SaveResponse(request.Definition, response, body, scope);
            var expectedTexts = request.Definition.ExpectedTexts.Select(text => scope.Expand(text, request.Definition));
            var (isSuccess, description) = ResponseCheck.Check(request.Definition, response, body, expectedTexts);
            return CreateOutcome(isSuccess ? OutcomeKind.Succeeded : OutcomeKind.Failed, description);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return CreateOutcome(OutcomeKind.NoResponse, $"no response in {limit.TotalSeconds:0} s");
        }
        catch (Exception error) when (error is HttpRequestException or IOException or InvalidDataException)
        {
            return CreateOutcome(OutcomeKind.Failed, status is null ? "connection failed" : $"{status} with a truncated body");
        }
        catch (ProofException error)
        {
            return CreateOutcome(OutcomeKind.NotSent, error.Message);
        }

        Outcome CreateOutcome(OutcomeKind kind, string description) =>
            new(kind, description, watch.Elapsed.TotalSeconds) { Status = status };
    }

    private HttpRequestMessage CreateMessage(PlannedRequest request, VariableScope scope, IPEndPoint endPoint)
    {
        var definition = request.Definition;
        var url = new Uri($"http://{endPoint}{scope.Expand(request.Target, definition)}");

        // The platform does not sign in before it sends a probe.
        var isAnonymous = request is { IsDefault: true, Probe: not ProbeKind.None };
        var defaults = defaultHeaders
            .Where(_ => !definition.IsSetup && !isAnonymous)
            .Select(header => (Name: header.Key, header.Value));

        // What the user wrote takes precedence over a generated value.
        var ordered = request.IsDefault ? defaults.Concat(definition.Headers) : definition.Headers.Concat(defaults);
        var headers = ordered
            .DistinctBy(header => header.Name, StringComparer.OrdinalIgnoreCase)
            .Select(header => (header.Name, Value: scope.Expand(header.Value, definition)))
            .ToList();
        if (!isAnonymous && scope.Cookies.GetCookieHeader(url) is [_, ..] cookies)
        {
            headers.Add(("Cookie", cookies));
        }

        var message = new HttpRequestMessage(new HttpMethod(definition.Method), url);
        var isGrpc = headers.Exists(header => ResponseCheck.IsGrpc(header.Value));
        if (isGrpc || request.Program.Configuration.Find("Kestrel:EndpointDefaults:Protocols") == "Http2")
        {
            (message.Version, message.VersionPolicy) = (HttpVersion.Version20, HttpVersionPolicy.RequestVersionExact);
        }

        var isMultipart = headers.Exists(header =>
            header.Name.Equals("Content-Type", StringComparison.OrdinalIgnoreCase)
            && header.Value.StartsWith("multipart/", StringComparison.OrdinalIgnoreCase)
        );
        byte[] body = isMultipart
            ? [.. definition.Body.Split('\n').SelectMany(line => ReadContent(line, definition, scope).Concat("\r\n"u8.ToArray()))]
            : ReadContent(definition.Body, definition, scope);
        message.Content = new ByteArrayContent(isGrpc ? FrameGrpcMessage(body) : body);
        foreach (var (name, value) in headers)
        {
            if (!message.Headers.TryAddWithoutValidation(name, value))
            {
                message.Content.Headers.TryAddWithoutValidation(name, value);
            }
        }

        return message;
    }

    /// <summary>Returns the text of a body or of its line, or for <c>&lt; path</c> the bytes of that file.</summary>
    private byte[] ReadContent(string text, RequestDefinition request, VariableScope scope)
    {
        if (!text.StartsWith("< ", StringComparison.Ordinal))
        {
            return Encoding.UTF8.GetBytes(scope.Expand(text, request));
        }

        var path = Path.GetFullPath(Path.Combine(root.Folder, Path.GetDirectoryName(request.At!.Path)!, text[2..].Trim()));
        if (!root.Contains(path) || !File.Exists(path))
        {
            throw new ProofException("the body file is missing or outside the repository");
        }

        RegularFile.ThrowIfNotRegularFile(path);
        return File.ReadAllBytes(path);
    }

    /// <summary>Adds the prefix of an uncompressed gRPC message: a zero byte and the length.</summary>
    private static byte[] FrameGrpcMessage(byte[] message)
    {
        byte[] frame = [0, 0, 0, 0, 0, .. message];
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(1), message.Length);
        return frame;
    }

    private static void SaveResponse(RequestDefinition request, HttpResponseMessage response, string body, VariableScope scope)
    {
        foreach (var cookie in response.Headers.TryGetValues("Set-Cookie", out var cookies) ? cookies : [])
        {
            // Only the name and value are kept. The attributes would hold back secure cookies and those of other hosts.
            if (cookie.Split(';')[0].Split('=', 2) is [[_, ..] name, var value])
            {
                AddCookie(scope.Cookies, name.Trim(), value.Trim(), response.RequestMessage!.RequestUri!.Host);
            }
        }

        var headers = response.Headers.NonValidated.ToDictionary(
            h => h.Key,
            h => h.Value.First(),
            StringComparer.OrdinalIgnoreCase
        );
        scope.LastResponse = new(headers, body);
        if (request.Name is { } requestName)
        {
            scope.Responses[requestName] = scope.LastResponse;
        }
    }

    private static void AddCookie(CookieContainer cookies, string name, string value, string host)
    {
        try
        {
            cookies.Add(new Cookie(name, value, "/", host));
        }
        catch (CookieException)
        {
            // A browser ignores an invalid cookie too.
        }
    }
}
