using Spof.Manifests.Compose;
using Spof.Manifests.Expressions;
using Spof.Manifests.Kubernetes;
using Spof.Manifests.Proxies;
using Spof.Manifests.Scanning;
using Spof.Model;

namespace Spof.Manifests.Tests.Scanning;

/// <summary>An exception in one unit of input is a gap of that unit. The tests inject the exception with a fake.</summary>
public sealed class InternalErrorTests
{
    private const string Secret = "Summer2026";
    private const string Compose = "services: { web: { image: nginx } }";

    private static readonly SourcePosition Unit = new("unit.yaml", 3);

    [Fact]
    public void The_gap_names_file_phase_exception_and_method_but_not_the_message()
    {
        using var tree = new TempTree(("bad.fake", ""), ("compose.yml", Compose));

        var model = Read(tree, new FaultyFormat(new FormatException(Secret), failsEarly: true));

        var gap = Assert.Single(model.Gaps);
        Assert.Equal(new SourcePosition("bad.fake", 1), gap.At);
        Assert.Equal(
            "Internal error while detecting the file format (FormatException in InternalErrorTests.CanRead). Please report it.",
            gap.Reason
        );
        Assert.True(gap is { IsInternalError: true, IsError: true });
        Assert.Single(model.Targets);
    }

    [Fact]
    public void A_format_that_throws_does_not_stop_later_formats()
    {
        using var tree = new TempTree(("bad.fake", ""), ("compose.yml", Compose));

        var model = Read(tree, new FaultyFormat(new FormatException(Secret), failsEarly: false));

        Assert.Contains("while reading all fake files", Assert.Single(model.Gaps).Reason, StringComparison.Ordinal);
        Assert.Single(model.Targets);
    }

    [Fact]
    public void A_Compose_project_that_throws_does_not_stop_the_others()
    {
        using var tree = new TempTree(
            ("a/compose.yml", "services: { edge: { image: nginx, volumes: ['./edge.conf:/etc/nginx/nginx.conf'] } }"),
            ("a/edge.conf", "events {}"),
            ("b/compose.yml", Compose)
        );

        var model = ManifestReader.Read(
            new() { Root = tree.Root },
            [new ComposeFormat([new FaultyProxy()])],
            TestContext.Current.CancellationToken
        );

        Assert.Equal("a/compose.yml", Assert.Single(model.Gaps, gap => gap.IsInternalError).At.Path);
        Assert.Equal("b", Assert.Single(model.Targets).Name);
    }

    [Fact]
    public void A_step_of_a_rendering_or_an_evaluation_that_throws_is_a_gap_of_the_scan()
    {
        var reading = new ManifestScanContext(new ScannedFiles(".", [], 0), "Production");

        new RenderContext(reading, "Helm", Unit).RunStep(Unit, () => throw new KeyNotFoundException(Secret));
        new EvaluationContext(reading, new(), "Bicep", Unit).RunIsolated(null, () => throw new KeyNotFoundException(Secret));

        var gaps = reading.ToModel().Gaps;
        Assert.Equal(2, gaps.Length);
        Assert.All(gaps, gap => Assert.True(gap.IsInternalError && gap.At == Unit));
        Assert.DoesNotContain(gaps, gap => gap.Reason.Contains(Secret, StringComparison.Ordinal));
    }

    [Fact]
    public void Cancellation_is_not_an_internal_error()
    {
        using var tree = new TempTree(("bad.fake", ""));
        var reading = new ManifestScanContext(new ScannedFiles(".", [], 0), "Production");

        Assert.Throws<OperationCanceledException>(() =>
            Read(tree, new FaultyFormat(new OperationCanceledException(), failsEarly: true))
        );
        Assert.Throws<OperationCanceledException>(() => new RenderContext(reading, "Helm", Unit).RunStep(Unit, Cancel));
        Assert.Throws<OperationCanceledException>(() =>
            new EvaluationContext(reading, new(), "Bicep", Unit).RunIsolated(null, Cancel)
        );

        static void Cancel() => throw new OperationCanceledException();
    }

    [Fact]
    public void An_exception_outside_of_a_unit_names_the_innermost_phase()
    {
        var exception = Assert.Throws<FormatException>(() =>
            InternalErrors.RunPhase("linking", () => InternalErrors.RunPhase("linking the target 'k8s'", Fail))
        );

        Assert.Equal(
            "internal error while linking the target 'k8s' (FormatException in InternalErrorTests.Fail)",
            InternalErrors.Describe(exception)
        );
    }

    private static void Fail() => throw new FormatException(Secret);

    private static ManifestModel Read(TempTree tree, IManifestFormat first) =>
        ManifestReader.Read(new() { Root = tree.Root }, [first, .. ManifestFormats.All], TestContext.Current.CancellationToken);

    private sealed class FaultyFormat(Exception exception, bool failsEarly) : IManifestFormat
    {
        public string Name => "fake";

        public bool IsCandidate(string path) => path.EndsWith(".fake", StringComparison.Ordinal);

        public bool CanRead(ManifestFile file) => failsEarly ? throw exception : true;

        public void Read(IReadOnlyList<ManifestFile> claimed, ManifestScanContext reading)
        {
            if (claimed.Count > 0)
            {
                throw exception;
            }
        }
    }

    private sealed class FaultyProxy : IProxyConfigParser
    {
        public string Format => "fake";

        public bool CanParse(string fileName, string text) => true;

        public ProxyRoutes Parse(ProxyConfigSource source) => throw new FormatException(Secret);
    }
}
