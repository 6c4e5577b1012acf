using System.Text.Json.Nodes;
using SpofAnalyzers.Projects;
using SpofAnalyzers.Tasks;

namespace SpofAnalyzers.Tests.Applications;

public sealed class CompilerErrorLogTests : IDisposable
{
    private const string Message = """A "quoted" \ $0 ] text.""";

    private readonly string _path = Path.GetTempFileName();

    public void Dispose() => File.Delete(_path);

    [Theory]
    [InlineData("1.0.0", 0)]
    [InlineData("2.1.0", 1)]
    public void Findings_replace_earlier_ones_and_keep_those_of_the_compiler(string version, int compilerCount)
    {
        var results = compilerCount == 0 ? "" : "\r\n  {\r\n  }";
        File.WriteAllText(_path, $$"""{ "version": "{{version}}", "runs": [{ "results": [{{results + "\r\n"}}  ] }] }""");
        var finding = new BuildFinding(
            "",
            "SPOF1001",
            BuildSeverity.Note,
            new(_path, 1, 2, 3, 4),
            Message,
            "",
            IncludesHostName: false
        );

        Assert.Equal(compilerCount + 2, SetFindings(finding, finding).Count);
        Assert.Equal(compilerCount, SetFindings().Count);
        var message = SetFindings(finding)[0]!["message"]!;
        Assert.Equal(Message, (string?)(version == "1.0.0" ? message : message["text"]));

        JsonArray SetFindings(params BuildFinding[] findings)
        {
            CompilerErrorLog.SetFindings($"{_path},version={version}", findings);
            return JsonNode.Parse(File.ReadAllText(_path))!["runs"]![0]!["results"]!.AsArray();
        }
    }
}
