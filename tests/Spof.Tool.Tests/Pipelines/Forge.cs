using System.Net;
using System.Net.Sockets;
using System.Text.Json;

namespace Spof.Tool.Tests.Pipelines;

/// <summary>The comments of one pull request, behind the three calls of GitHub's API that the action makes.</summary>
internal sealed class Forge : IDisposable
{
    /// <summary>So many of the first comments are of people: a page of them.</summary>
    public const int OfPeople = 100;

    private readonly HttpListener _listener = new();

    public Forge()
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

    /// <summary>True for the token that a fork gets.</summary>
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
