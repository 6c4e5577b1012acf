using Microsoft.CodeAnalysis.CSharp;
using Spof.Code.Mapping;

namespace Spof.Code.Tests;

/// <summary>The position of a string in the code decides whether it is quoted or masked.</summary>
public sealed class CodeRedactionTests
{
    [Theory]
    [InlineData("""http.PostAsync("orders", body);""")]
    [InlineData("""http.PostAsJsonAsync("/v1/invoice106", body);""")]
    [InlineData("""http.PutAsync($"api/orders/{id}/items", body);""")]
    [InlineData("""http.DeleteAsync($"https://api.acme.io/orders/{id}/items");""")]
    [InlineData("""http.PostAsync("orders", body, cancellationToken: stop);""")]
    [InlineData("""http.PostAsync(baseUrl + "/orders", body);""")]
    [InlineData("""http.Send(new HttpRequestMessage(HttpMethod.Post, "api/orders"));""")]
    [InlineData("""http.GetAsync(new Uri("api/orders", UriKind.Relative));""")]
    [InlineData("""app.MapGet("/invoice106", Show);""")]
    [InlineData("""app.MapForwarder("/images/{id}", "http://catalog", "/api/items/{id}/pic");""")]
    [InlineData("""app.MapGet("/", () => Results.Redirect("/scalar/v1"));""")]
    [InlineData("""http.PostAsync("invoice106", body);""")]
    [InlineData("""[HttpGet("invoice106")] void Show() { }""")]
    [InlineData("""const string SectionName = "Orders";""")]
    [InlineData("""var url = root.TrimEnd("/");""")]
    [InlineData("""var db = text ?? throw new InvalidOperationException("Connection string 'Orders' not found.");""")]
    [InlineData("""var db = text ?? throw new Exception($"Setting {key} is missing");""")]
    public void Request_paths_names_and_exception_messages_are_quoted(string code) => Assert.Equal(code, Quote(code));

    [Theory]
    [InlineData("""http.PostAsync("orders", "seagull");""")]
    [InlineData("""http.PostAsync("orders", new StringContent("/seagull"), cancellationToken: stop);""")]
    [InlineData("""http.PostAsync("hooks/seagull7", body);""")]
    [InlineData("""http.PostAsync("orders?code=seagull", body);""")]
    [InlineData("""http.PostAsync($"orders/{id}?code=seagull", body);""")]
    [InlineData("""http.PostAsync("/seagull8Kq2+Zx9Wm4Tb7Rc1==", body);""")]
    [InlineData("""http.PostAsync("bot123456:seagull/send", body);""")]
    [InlineData("""http.PostAsync("https://hooks.slack.com/services/T0/B0/seagull", body);""")]
    [InlineData("""http.PostAsync($"https://hooks.slack.com/services/{team}/seagull", body);""")]
    [InlineData("""http.PostAsync($"https://{user}:seagull{rest}", body);""")]
    [InlineData("""http.PostAsync(webhookUrl + "/seagull", body);""")]
    [InlineData("""http.PostAsync("https://a.acme.io/in" + "/seagull", body);""")]
    [InlineData("""http.PostAsync("seagull2026", body);""")]
    [InlineData("""services.AddMail("seagull106");""")]
    [InlineData("""mail.Send("seagull");""")]
    [InlineData("""mail.Connect("mail", "/seagull", cancellationToken: stop);""")]
    [InlineData("""var uri = new Uri(root, "seagull");""")]
    [InlineData("""var word = "/seagull";""")]
    [InlineData("""var word = prefix + "/seagull";""")]
    [InlineData("""const string UserName = "seagull";""")]
    [InlineData("""const string WebhookPath = "/in/seagull";""")]
    [InlineData("""throw new Exception("seagull");""")]
    [InlineData("""throw new Exception("The password is seagull");""")]
    [InlineData("""throw new Exception("Try seagull42 instead");""")]
    public void Strings_that_may_be_secrets_are_masked(string code) =>
        Assert.DoesNotContain("seagull", Quote(code), StringComparison.Ordinal);

    private static string Quote(string code)
    {
        var tree = CSharpSyntaxTree.ParseText(code, cancellationToken: TestContext.Current.CancellationToken);
        return CodeLineRedactor.GetRedactedLine(tree, tree.GetText(TestContext.Current.CancellationToken).Lines[0].Span);
    }
}
