using System.Reflection;
using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Proxies.Caddy;
using Spof.Manifests.Proxies.Nginx;
using Spof.Model;

namespace Spof.Manifests.Tests.Scanning;

/// <summary>Twice the input takes twice the work, whatever the input looks like.</summary>
public sealed class GrowthTests
{
    /// <summary>Work is told by the memory that it asks for, which is the same in every run.</summary>
    private static void IsLinear(Action<int> work)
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

    private static string Lines(int count, Func<int, string> line) => string.Join('\n', Enumerable.Range(0, count).Select(line));

    [Fact]
    public void Here_documents_without_an_end_do_not_each_read_the_rest_of_the_file()
    {
        IsLinear(size => DockerfileLines.Split("Dockerfile", Lines(size, i => $"RUN cat <<END{i}"), 0, []));

        var gaps = new List<Gap>();
        var instructions = DockerfileLines.Split("Dockerfile", "RUN cat <<A\nx\nA\nRUN cat <<-B\n\tB\nRUN cat <<A", 0, gaps);
        Assert.Equal([1, 1, 0], instructions.Select(i => i.HereDocuments.Count));
        Assert.Equal("here-document 'A' is not closed", Assert.Single(gaps).Reason);
    }

    [Fact]
    public void Any_number_of_variables_may_stand_in_one_word_of_a_Caddyfile()
    {
        IsLinear(size => CaddyLine.ShellStyle(string.Concat(Enumerable.Repeat("{$A}", size))));

        Assert.Equal("${A}${B:-c}x{http.host}{$D}", CaddyLine.ShellStyle("{$A}{env.B:c}x{http.host}{$D}"));
    }

    /// <summary>
    /// A pattern that looks for the beginning of a line and then for any blanks starts anew in each empty line, and reads all that follow: the
    /// work grows with the square of their number.
    /// </summary>
    [Fact]
    public void No_pattern_begins_a_line_with_blanks_that_may_be_other_lines()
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
    public void A_configuration_of_nginx_is_known_after_empty_lines(string text, bool expected) =>
        Assert.Equal(expected, new NginxConfigParser().Claims("a.conf", text));
}
