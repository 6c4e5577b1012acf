using Spof.Manifests.Yaml;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Pipelines;

/// <summary>The shell parts of the action, the templates and the hooks run as they are written, on a pull request that takes an instance away.</summary>
public sealed class PipelineTests : IAsyncLifetime
{
    private readonly Shop _shop = new();
    private readonly TemporaryFolder _runner = new();
    private string _base = "";

    public async ValueTask InitializeAsync()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The stand-in for the SDK is a script of Unix.");
        _shop.Write("deploy/app.yaml", Shop.WithWeb(2));
        _base = await Programs.CommitAsync(_shop.Folder);
        _shop.Write("deploy/app.yaml", Shop.Manifest);

        // The pull request also adds its own result under each name of its base. No pipeline may take that for the baseline.
        await _shop.ScanAsync([
            .. new[] { _base, "git:" + _base, "HEAD" }.SelectMany(name => new[] { "-o", "json=" + _shop.Path(name) }),
        ]);
        await Programs.CommitAsync(_shop.Folder);

        // The tests of the package install the tool; here the SDK hands on to the one that is built.
        _runner.With(
            "bin/dotnet",
            "#!/bin/sh\ncase \"$1 $2\" in 'tool restore') exit ;; 'tool exec') shift 5 ;; *) shift ;; esac\nexec spof \"$@\"\n"
        );
        await Programs.RunAsync(_runner.Root, ["chmod", "+x", "bin/dotnet"]);
    }

    public ValueTask DisposeAsync()
    {
        _shop.Dispose();
        _runner.Dispose();
        return default;
    }

    private static YamlNode Read(string file) =>
        YamlReader.Read(file, File.ReadAllText(Path.Join(Repository.Root, file))).Documents.Single();

    private Task<(int Code, string Out, string Error)> BashAsync(
        string script,
        string? folder,
        params (string, string)[] variables
    ) =>
        Programs.RunAsync(
            folder ?? _shop.Folder,
            ["bash", "-e", "-c", script],
            [("PATH", $"{_runner["bin"]}:{AppContext.BaseDirectory}:{Environment.GetEnvironmentVariable("PATH")}"), .. variables]
        );

    /// <summary>One step of the action, with the defaults of its inputs.</summary>
    private Task<(int Code, string Out, string Error)> StepAsync(
        string script,
        string? folder,
        params (string, string)[] variables
    )
    {
        Programs.Require("jq", "curl");
        var action = Read("action.yml");
        var step = action["runs"]!["steps"]!.Items.Single(s =>
            s["run"]?.Text?.Contains(script, StringComparison.Ordinal) == true
        );
        var context = action["inputs"]!.Entries.ToDictionary(
            input => "inputs." + input.Key,
            input => input.Value["default"]!.Text!
        );
        (
            context["inputs.output-directory"],
            context["github.event.pull_request.base.sha"],
            context["github.event.pull_request.number"]
        ) = (_runner["reports"], _base, "7");
        return BashAsync(
            step["run"]!.Text!,
            folder,
            [
                .. step["env"]!.Entries.Select(variable =>
                    (variable.Key, context[variable.Value.Text!.Trim('$', '{', '}', ' ')])
                ),
                ("GITHUB_ACTION_PATH", Repository.Root),
                ("GITHUB_OUTPUT", _runner["outputs"]),
                ("GITHUB_STEP_SUMMARY", _runner["summary"]),
                ("GITHUB_REPOSITORY", "acme/shop"),
                .. variables,
            ]
        );
    }

    [Fact]
    public async Task The_action_fetches_the_base_of_a_shallow_clone_and_tells_what_is_new()
    {
        await Programs.GitAsync(_runner.Root, "clone", "--quiet", "--depth=1", "file://" + _shop.Folder, "clone");
        var head = await Programs.GitAsync(_shop.Folder, "rev-parse", "--verify", "HEAD");

        var (code, log, error) = await StepAsync(
            "scan.sh",
            _runner["clone"],
            ("GITHUB_REF", "refs/pull/7/merge"),
            ("GITHUB_SHA", head),
            ("BASE_SHA", "an older one")
        );

        Assert.True(code == 0, error);
        Assert.StartsWith(
            "::error file=deploy/app.yaml,line=5,col=13,title=Single point of failure%3A web::",
            log,
            StringComparison.Ordinal
        );
        Assert.Superset(
            new HashSet<string> { "exit-code=1", "spof-count=2", "new-count=1", "html=" + _runner["reports/spof.html"] },
            (await File.ReadAllLinesAsync(_runner["outputs"])).ToHashSet()
        );
        Assert.Contains("1 new, 2 in total", await File.ReadAllTextAsync(_runner["summary"]), StringComparison.Ordinal);
        Assert.Contains(
            CommandLine.Version,
            Read("action.yml")["inputs"]!["version"]!["default"]!.Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_tool_that_does_not_start_is_a_failure_and_no_finding()
    {
        await StepAsync("scan.sh", null, ("TOOL_COMMAND", "false"));
        Assert.Equal(["exit-code=2"], await File.ReadAllLinesAsync(_runner["outputs"]));
    }

    [Fact]
    public async Task There_is_one_comment_at_most_and_none_while_there_is_nothing_to_say()
    {
        const string Mark = "<!-- spof:system -->\n";
        using var forge = new Forge();
        forge.Comments.AddRange(Enumerable.Repeat(Mark + "Looks good.", Forge.OfPeople));
        _runner.With("reports/summary.md", Mark + "Summary");

        Assert.Empty(await CommentAsync(""));
        Assert.Equal([Mark + "\"one\" $HOME"], await CommentAsync(Mark + "\"one\" $HOME"));
        Assert.Equal([Mark + "two"], await CommentAsync(Mark + "two"));
        Assert.Contains("no longer apply", Assert.Single(await CommentAsync("")), StringComparison.Ordinal);
        forge.IsReadOnly = true;
        Assert.Contains("no longer apply", Assert.Single(await CommentAsync(Mark + "of a fork")), StringComparison.Ordinal);

        async Task<IEnumerable<string>> CommentAsync(string text)
        {
            _runner.With("reports/comment.md", text);
            Assert.Equal(0, (await StepAsync("comment.sh", null, ("GITHUB_API_URL", forge.Address), ("no_proxy", "*"))).Code);
            return forge.Comments.Skip(Forge.OfPeople);
        }
    }

    [Fact]
    public async Task Actionlint_takes_the_workflow_of_init_with_this_action()
    {
        await Shop.RunAsync("init", _shop.Folder, "--ci", "github");
        var workflow = await File.ReadAllTextAsync(_shop.Path(".github/workflows/spof.yml"));
        Assert.Contains($"/SpofAnalyzers@v{CommandLine.Version}\n", workflow, StringComparison.Ordinal);

        // An action of the same repository is checked too, and the inputs that it is given.
        _shop.Write("action.yml", await File.ReadAllTextAsync(Path.Join(Repository.Root, "action.yml")));
        _shop.Write(
            ".github/workflows/local.yml",
            string.Join(
                '\n',
                workflow
                    .Split('\n')
                    .Select(line => line.Contains("/SpofAnalyzers@", StringComparison.Ordinal) ? "      - uses: ./" : line)
            )
        );
        foreach (var own in Directory.GetFiles(Path.Join(Repository.Root, ".github", "workflows")))
        {
            _shop.Write($".github/workflows/{Path.GetFileName(own)}", await File.ReadAllTextAsync(own));
        }

        var (code, said, _) = await Programs.RunAsync(_shop.Folder, ["actionlint"]);
        Assert.True(code == 0, said);
    }

    [Fact]
    public async Task The_step_for_Azure_logs_what_is_new_and_uploads_what_it_wrote()
    {
        var script = Read("templates/azure/spof.yml")["steps"]!.Items[1]["bash"]!.Text!;
        var (code, log, _) = await BashAsync(
            script,
            null,
            ("SCANNED", "."),
            ("MORE_OPTIONS", ""),
            ("BUILD_REASON", "PullRequest"),
            ("AGENT_TEMPDIRECTORY", _runner.Root)
        );
        string[] commands = log.TrimEnd().Split('\n');

        Assert.Equal(1, code);
        Assert.Equal(
            "##vso[task.logissue type=error;sourcepath=deploy/app.yaml;linenumber=5;columnnumber=13;code=SPOF7001]'web' runs 1 instance. If it fails, the service is down. Run two instances on different hosts.",
            commands[0]
        );
        Assert.Equal(3, commands[1..].Count(upload => File.Exists(upload.Split(']')[1])));
    }

    [Fact]
    public async Task The_job_for_GitLab_writes_each_artifact_that_it_names()
    {
        var job = Read("templates/gitlab/spof.yml")["spof"]!;
        var (code, _, error) = await BashAsync(
            string.Join('\n', job["script"]!.Items.Select(line => line.Text)),
            null,
            ("SCANNED", "."),
            ("CI_MERGE_REQUEST_DIFF_BASE_SHA", _base)
        );

        Assert.Equal((1, "gate: 1 new error (fail-on error)\n"), (code, error));
        Assert.All(
            job["artifacts"]!["reports"]!.Entries.Select(report => report.Value).Concat(job["artifacts"]!["paths"]!.Items),
            file => Assert.True(File.Exists(_shop.Path(file.Text!)))
        );
    }

    [Fact]
    public async Task The_hooks_say_nothing_until_a_commit_makes_something_worse()
    {
        var hooks = Read(".pre-commit-hooks.yaml").Items.Select(hook => hook["entry"]!.Text!).ToArray();
        Assert.Equal((0, "", ""), await BashAsync(hooks[0], null));
        await Programs.GitAsync(_shop.Folder, "reset", "--soft", _base, "--");
        Assert.Equal(1, (await BashAsync(hooks[1], null)).Code);
    }
}
