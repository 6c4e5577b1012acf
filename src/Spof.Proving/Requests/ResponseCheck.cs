using System.Net.Http.Headers;

namespace Spof.Proving.Requests;

/// <summary>Decides whether a response is a success. Status 200 alone does not show that.</summary>
internal static class ResponseCheck
{
    /// <summary>The block that Blazor writes if an exception occurs after it has started to stream a page.</summary>
    private const string BlazorErrorBlock = "<template type=\"error\">";

    /// <summary>Checks a response whose body was read completely.</summary>
    /// <param name="request">The request.</param>
    /// <param name="response">The response.</param>
    /// <param name="body">The body of the response.</param>
    /// <param name="expectedTexts">The texts that the body must contain.</param>
    public static (bool IsSuccess, string Description) Check(
        RequestDefinition request,
        HttpResponseMessage response,
        string body,
        IEnumerable<string> expectedTexts
    )
    {
        var status = (int)response.StatusCode;
        var grpcStatus = FindGrpcStatus(response.TrailingHeaders) ?? FindGrpcStatus(response.Headers);
        if (grpcStatus is not null and not 0)
        {
            return (false, $"gRPC status {grpcStatus}");
        }

        if (!IsExpectedStatus(request, status))
        {
            var isUnexpectedRedirect = request.ExpectedStatus is null && status is >= 300 and < 400;
            return (false, isUnexpectedRedirect ? $"{status}, a redirect without @status" : $"{status}");
        }

        if (grpcStatus is null && IsGrpc(response.Content.Headers.ContentType?.MediaType))
        {
            return (false, $"{status} without a gRPC status");
        }

        if (body.Contains(BlazorErrorBlock, StringComparison.Ordinal))
        {
            return (false, $"{status} with a Blazor error");
        }

        return expectedTexts.All(text => body.Contains(text, StringComparison.Ordinal))
            ? (true, $"{status}")
            : (false, $"{status} without the expected text");
    }

    public static bool IsGrpc(string? mediaType) => mediaType is "application/grpc" or "application/grpc+proto";

    /// <summary>A redirect may lead to a login or error page, so it is a success only if the request expects it.</summary>
    private static bool IsExpectedStatus(RequestDefinition request, int status) =>
        request.ExpectedStatus is { } expected ? status == expected : status is >= 200 and < 300;

    private static int? FindGrpcStatus(HttpHeaders headers) =>
        headers.TryGetValues("grpc-status", out var values) && int.TryParse(values.First(), out var status) ? status : null;
}
