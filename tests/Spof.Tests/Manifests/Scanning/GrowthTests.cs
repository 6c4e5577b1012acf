using System.Reflection;
using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Proxies.Caddy;
using Spof.Manifests.Proxies.Nginx;
using Spof.Model;

namespace Spof.Manifests.Tests.Scanning;

/// <summary>Verifies that the work grows linearly with the size of the input, for any input.</summary>
public sealed class GrowthTests
{
    /// <summary>Measures work as allocated memory, which is the same in every run.</summary>
    private static void AssertLinearGrowth(Action<int> work)
    {
        work(10);
        var (once, twice) = (Allocated(2_000), Allocated(4_000));
        Assert.True(twice < 3 * once, $"{once} bytes, and for twice the input {twice}");

        long Allocated(int size)
        {
            var before = GC.GetAllocatedBytesForCurrentThread();
            work(size);
            return GC.GetAllocatedBytesForCurrentThread() - before;
        }
    }

    private static string CreateLines(int count, Func<int, string> line) =>
        string.Join('\n', Enumerable.Range(0, count).Select(line));

    [Fact]
    public void Unterminated_here_documents_do_not_each_read_the_rest_of_the_file()
    {
        AssertLinearGrowth(size =>
            DockerfileLexer.SplitInstructions("Dockerfile", CreateLines(size, i => $"RUN cat <<END{i}"), 0, [])
        );

        var gaps = new List<Gap>();
        var instructions = DockerfileLexer.SplitInstructions(
            "Dockerfile",
            "RUN cat <<A\nx\nA\nRUN cat <<-B\n\tB\nRUN cat <<A",
            0,
            gaps
        );
        Assert.Equal([1, 1, 0], instructions.Select(i => i.HereDocuments.Count));
        Assert.Equal("here-document 'A' is not closed", Assert.Single(gaps).Reason);
    }

    [Fact]
    public void One_Caddyfile_token_can_contain_any_number_of_variables()
    {
        AssertLinearGrowth(size => CaddyLine.ToShellVariables(string.Concat(Enumerable.Repeat("{$A}", size))));

        Assert.Equal("${A}${B:-c}x{http.host}{$D}", CaddyLine.ToShellVariables("{$A}{env.B:c}x{http.host}{$D}"));
    }

    /// <summary>
    /// A pattern that matches the start of a line followed by any whitespace restarts on each empty line and reads all following
    /// ones, which takes quadratic time.
    /// </summary>
    [Fact]
    public void No_pattern_starts_a_line_with_whitespace_that_can_span_lines()
    {
        var patterns = typeof(ManifestReader)
            .Assembly.GetTypes()
            .SelectMany(t =>
                t.GetMethods(BindingFlags.Static | BindingFlags.NonPublic | BindingFlags.Public | BindingFlags.DeclaredOnly)
            )
            .Select(m => m.GetCustomAttribute<GeneratedRegexAttribute>())
            .OfType<GeneratedRegexAttribute>()
            .ToArray();

        Assert.True(patterns.Length >= 3);
        Assert.All(patterns.Where(p => p.Options.HasFlag(RegexOptions.Multiline)), p =>
            Assert.DoesNotContain("^\\s", p.Pattern, StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("\n\n\n  server {\n listen 80; }", true)]
    [InlineData("\n\nupstream\n  a\n{ server b; }", true)]
    [InlineData("# server {", false)]
    [InlineData("\n\n\nx", false)]
    public void An_nginx_configuration_is_recognized_after_empty_lines(string text, bool expected) =>
        Assert.Equal(expected, new NginxConfigParser().CanParse("a.conf", text));
}
