using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;
using SpofAnalyzers.Projects;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Applications;

/// <summary>Verifies what the analysis of an application keeps from one edit to the next.</summary>
public sealed class EditorTests : IAsyncLifetime
{
    private const string Library = """
        public class Payments(HttpClient client)
        {
            public Task<string> PayAsync() => client.GetStringAsync("pay");
        }
        public static class Defaults
        {
            public static void AddRetries(this IServiceCollection services) =>
                services.ConfigureHttpClientDefaults(client => client.AddStandardResilienceHandler());
        }
        """;

    private const string Host = """
        var builder = WebApplication.CreateBuilder(args);
        builder.Services.AddHttpClient<Payments>();
        // edit
        var app = builder.Build();
        app.MapGet("/pay", (Payments payments) => payments.PayAsync());
        app.Run();
        class Helper { void Run(IServiceCollection services) { /*helper*/ } }
        """;

    private readonly ApplicationTest _test = new();
    private LoadedProject _host = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _test.Add("Library", ProjectRole.Library, Library);
        _test.Add("Host", ProjectRole.Host, Host);
        await _test.BuildAsync("Host");
        _host = _test.Open("Host");
    }

    public ValueTask DisposeAsync()
    {
        _test.Dispose();
        return default;
    }

    [Fact]
    public void An_edit_of_the_host_does_not_bind_its_library_again() =>
        Assert.Same(Edit("_ = 1;").Projects[0].Compilation, Edit("_ = 2;").Projects[0].Compilation);

    [Fact]
    public void Findings_follow_each_edit_of_the_host_and_of_its_library()
    {
        const string AddRetries = "builder.Services.AddRetries();";
        Assert.True(HasUnprotectedClient(Edit("")));
        Assert.False(HasUnprotectedClient(Edit(AddRetries)));
        Assert.True(HasUnprotectedClient(Edit("")));

        File.WriteAllText(
            Path.Combine(_test.Root, "Library", "Code.cs"),
            Library.Replace("client.AddStandardResilienceHandler()", "{ }")
        );

        Assert.True(HasUnprotectedClient(Edit(AddRetries)));
    }

    [Theory]
    [InlineData("var builder", "// A new line\nvar builder", false, 2)]
    [InlineData("/*helper*/", "Console.WriteLine();", false, 1)]
    [InlineData("/*helper*/", "services.AddRetries();", true, null)]
    public void Only_an_edit_that_can_change_a_finding_links_the_projects_again(
        string marker,
        string code,
        bool isLinked,
        int? line
    )
    {
        var path = GetEditedFile(_host).FilePath;
        Type(marker, marker).FindInFile(path, Cancellation);

        var edited = Type(marker, code);
        var client = edited.FindInFile(path, Cancellation).Find(finding => finding.Rule.Id == "SPOF3001");
        var inProject = edited.FindInProject(Cancellation).Find(finding => finding.Rule.Id == "SPOF3001");

        Assert.Equal(isLinked, edited.IsLinked);
        Assert.Equal(client?.Location, inProject?.Location);
        Assert.Equal(line, client?.Location.GetLineSpan().StartLinePosition.Line);
    }

    [Fact]
    public void A_canceled_analysis_does_not_affect_the_next_one()
    {
        var application = Edit("");

        Assert.ThrowsAny<OperationCanceledException>(() => application.AnalyzeAllFiles(new(canceled: true)).ToList());
        Assert.True(HasUnprotectedClient(application));
    }

    [Fact]
    public void The_compilations_of_earlier_edits_are_released()
    {
        var files = Enumerable.Range(0, 20).Select(AnalyzeEdit).ToList();

        GC.Collect();

        // The compiler's own pools can hold the latest ones.
        Assert.InRange(files.Count(file => file.IsAlive), 1, 3);
    }

    private static bool HasUnprotectedClient(Application application) =>
        application.AnalyzeAllFiles(Cancellation).Any(found => found.Finding.Rule.Id == "SPOF3001");

    private static SyntaxTree GetEditedFile(LoadedProject project) =>
        project.Compilation.SyntaxTrees.Single(tree => Path.GetFileName(tree.FilePath) == "Code.cs");

    /// <summary>Returns the edited file, which every compilation of the edit keeps alive.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private WeakReference AnalyzeEdit(int number)
    {
        var application = Edit($"_ = {number};");
        Assert.True(HasUnprotectedClient(application));
        return new(GetEditedFile(application.Host));
    }

    private Application Edit(string statement) => Type("// edit", statement).GetApplication(Cancellation);

    private EditedApplication Type(string marker, string code)
    {
        var file = GetEditedFile(_host);
        var edited = file.WithChangedText(SourceText.From(Host.Replace(marker, code)));
        var scope = ProjectScope.Get(_host.Compilation.ReplaceSyntaxTree(file, edited), _host.Options)!;
        return Assert.Single(scope.GetApplications(Cancellation));
    }
}
