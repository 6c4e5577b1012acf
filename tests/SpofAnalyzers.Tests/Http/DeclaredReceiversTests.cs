using SpofAnalyzers.Code;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Http;

public sealed class DeclaredReceiversTests
{
    private const string Types = """
        class Store
        {
            private Store hidden = new();
            public void GetAsync(string key) { }
        }
        class Cache { public static void GetAsync(string key) { } }
        class Api : HttpClient { protected HttpClient inherited = new(); }
        static class Extensions { public static void GetAsync(this HttpClient client) { } }
        """;

    [Theory]
    [InlineData("""class C { void M(Store s) => s.GetAsync(""); }""")]
    [InlineData("""class C(Store s) { void M() => Task.Run(() => s.GetAsync("")); }""")]
    [InlineData("""class C(HttpClient s) { Store s = new(); void M() => s.GetAsync(""); }""")]
    [InlineData("""class C : Store { void M() => GetAsync(""); }""")]
    [InlineData("""class C { void M() => Cache.GetAsync(""); }""")]
    public void A_declaration_of_another_type_rules_out_a_call(string code) => Assert.False(MayCallHttpClient(code));

    [Theory]
    [InlineData("""class C { void M(Api s) => s.GetAsync(""); }""")]
    [InlineData("""class C { void M<T>(T s) where T : Api => s.GetAsync(""); }""")]
    [InlineData("""class C(Store s) { void M(HttpClient s) => s.GetAsync(""); }""")]
    [InlineData("""class C(Store s) { void M(object o) { if (o is HttpClient s) s.GetAsync(""); } }""")]
    [InlineData("""class C { void M(Store s, List<Api> all) => all.ForEach(s => s.GetAsync("")); }""")]
    [InlineData("""class C(HttpClient hidden) : Store { void M() => hidden.GetAsync(""); }""")]
    [InlineData("""class C(Store inherited) : Api { void M() => inherited.GetAsync(""); }""")]
    [InlineData("""class C : Api { void GetAsync(int id) { } void M() => GetAsync(""); }""")]
    [InlineData("""class C { static Api Cache = new(); class D { void M() => Cache.GetAsync(""); } }""")]
    [InlineData("""partial class C(Api Cache); partial class C { void M() => Cache.GetAsync(""); }""")]
    [InlineData("""class C { void M(Api s) => Extensions.GetAsync(s); }""")]
    public void A_call_on_a_client_is_never_ruled_out(string code) => Assert.True(MayCallHttpClient(code));

    private static bool MayCallHttpClient(string code)
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        var (context, files) = ClientCode.CreateContext(FactOptions.Default, code + Types);
        var call = Assert.Single(SyntaxNameIndex.Get(files[0], cancellationToken).GetCalls("GetAsync"));
        return DeclaredReceivers.Get(context).MayHaveType(call, ["HttpClient"], cancellationToken);
    }
}
