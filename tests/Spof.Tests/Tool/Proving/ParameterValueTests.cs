using Spof.Proving.Requests;

namespace Spof.Tool.Tests.Proving;

/// <summary>Tests the values that <c>spof prove</c> tries for the parameters of GET routes.</summary>
public sealed class ParameterValueTests
{
    private const string UnknownGuid = "00000000-0000-0000-0000-000000000001";

    [Theory]
    [InlineData("/a/{id:int:min(10)}", "10")]
    [InlineData("/a/{id:guid}", UnknownGuid)]
    [InlineData("/a/{code:alpha:length(3)}", "aaa")]
    [InlineData("/a/{day:datetime}", "2020-01-01")]
    [InlineData("/a/{code:regex(^\\d{{2}}$)}", $"1 {UnknownGuid}")]
    [InlineData("/v{version:apiVersion}/a", "1 2 3")]
    [InlineData("/a/{Tenant:int}", "acme")]
    public void A_constraint_or_a_setting_gives_the_value(string template, string expected)
    {
        var values = new ParameterValues(new Dictionary<string, string> { ["tenant"] = "acme" }, []);

        Assert.Equal(
            expected,
            string.Join(' ', values.Propose(Assert.Single(new RoutePattern("GET", template).Parameters), null))
        );
    }

    [Theory]
    [InlineData("/orders/{id}", "7")]
    [InlineData("/orders/{orderId}/lines", "7")]
    [InlineData("/customers/{customerId}", "c9")]
    [InlineData("/tags/{id}", "red")]
    [InlineData("/invoices/{id}", "1")]
    public void An_item_of_a_list_gives_the_value(string template, string expected)
    {
        var values = new ParameterValues(new Dictionary<string, string>(), []);
        values.AddResponse(
            new("GET", "/orders"),
            """{ "total": 1, "items": [{ "id": 7, "customer_id": "c9", "line": { "id": 8 } }] }"""
        );
        values.AddResponse(new("GET", "/tags"), """["red"]""");
        values.AddResponse(new("GET", "/invoices"), "<html>");

        Assert.Equal(expected, values.Propose(new RoutePattern("GET", template).Parameters[0], null)[0]);
    }

    [Theory]
    [InlineData(""" "example": "x" """, "x")]
    [InlineData(""" "schema": { "type": "string", "example": "x" } """, "x")]
    [InlineData(""" "schema": { "type": "string", "enum": ["open"] } """, "open")]
    [InlineData(""" "schema": { "type": "string", "format": "uuid" } """, UnknownGuid)]
    public void An_OpenAPI_document_gives_the_value(string members, string expected)
    {
        var document = OpenApiOperations.Parse(
            $$"""
            { "openapi": "3.0.1", "info": { "title": "a", "version": "v1" },
              "paths": { "/a/{id}": { "get": { "parameters": [{ "name": "id", "in": "path", "required": true, {{members}} }] } } } }
            """
        )!;
        var description = document.Paths["/a/{id}"].Operations![HttpMethod.Get].Parameters![0];

        var values = new ParameterValues(new Dictionary<string, string>(), [document]).Propose(new("id", "", "/a/"), description);

        Assert.Equal(expected, values[0]);
    }

    [Theory]
    [InlineData("""{ "errors": { "page": ["The page field is required."], "": ["No body."] } }""", "page")]
    [InlineData("""{ "code": "ApiVersionUnspecified" }""", "api-version")]
    [InlineData("""Required parameter "Guid shop" was not provided from query string.""", "shop:Guid")]
    [InlineData("Bad request", "")]
    public void A_rejection_names_the_missing_parameters(string body, string expected) =>
        Assert.Equal(expected, string.Concat(MissingParameters.Find(new("GET", "/a"), body).Select(p => p.Name + p.Constraints)));
}
