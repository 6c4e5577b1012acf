using System.Net;
using System.Net.Sockets;
using System.Text.Json;

namespace Spof.EndToEnd.Tests.Pipelines;

/// <summary>Simulates the comments of one pull request, through the three GitHub API calls that the action makes.</summary>
internal sealed class FakeGitHubServer : IDisposable
{
    /// <summary>The number of initial comments written by users. They fill one page.</summary>
    public const int OfPeople = 100;

    private readonly HttpListener _listener = new();

    public FakeGitHubServer()
    {
        using (var free = new TcpListener(IPAddress.Loopback, 0))
        {
            free.Start();
            Address = $"http://{free.LocalEndpoint}";
        }

        _listener.Prefixes.Add(Address + "/");
        _listener.Start();
        _ = Task.Run(ServeAsync);
    }

    public string Address { get; }

    public List<string> Comments { get; } = [];

    /// <summary>True to simulate the read-only token of a fork.</summary>
    public bool IsReadOnly { get; set; }

    public void Dispose() => _listener.Close();

    private async Task ServeAsync()
    {
        while (_listener.IsListening)
        {
            var context = await _listener.GetContextAsync();
            using var response = context.Response;
            var request = context.Request;
            switch (request.HttpMethod, request.Url!.AbsolutePath.Split('/')[1..])
            {
                case ("GET", ["repos", "acme", "shop", "issues", "7", "comments"]):
                    await JsonSerializer.SerializeAsync(
                        response.OutputStream,
                        Comments
                            .Select(
                                (body, id) =>
                                    new
                                    {
                                        id,
                                        body,
                                        user = new { login = "somebody", type = id < OfPeople ? "User" : "Bot" },
                                    }
                            )
                            .Skip(100 * (int.Parse(request.QueryString["page"]!) - 1))
                            .Take(100)
                    );
                    break;
                case ("POST", ["repos", "acme", "shop", "issues", "7", "comments"]) when !IsReadOnly:
                    Comments.Add(Body());
                    break;
                case ("PATCH", ["repos", "acme", "shop", "issues", "comments", var id]) when !IsReadOnly:
                    Comments[int.Parse(id)] = Body();
                    break;
                default:
                    response.StatusCode = 403;
                    break;
            }

            string Body() => JsonDocument.Parse(request.InputStream).RootElement.GetProperty("body").GetString()!;
        }
    }
}
