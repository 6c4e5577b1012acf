using Spof.Files;
using Spof.Tool.Scanning;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Scanning;

/// <summary>Verifies that no symbolic link in a repository makes spof read or write outside the scanned files.</summary>
[Collection(nameof(ProcessState))]
public sealed class LinkTests : IDisposable
{
    private const string Marker = "markprivate";

    private const string ShowsFile = """
        resource "aws_instance" "web" { associate_public_ip_address = true }
        resource "aws_db_instance" "a" { identifier = regex("mark[a-z]+", file("name.txt")) }
        """;

    private readonly TemporaryFolder _top = new TemporaryFolder()
        .WithFile("outside/note.txt", Marker)
        .WithFile("outside/below/.keep", "")
        .WithFile("repo/.git/config", Marker)
        .WithFile("repo/note.txt", "")
        .WithFile("repo/deploy/app.yaml", ShopFixture.Manifest);

    public LinkTests() => Assert.SkipWhen(OperatingSystem.IsWindows(), "Creating links needs a privilege on Windows.");

    public void Dispose() => _top.Dispose();

    /// <summary>Creates links in the repository from a list such as "a=b c=../d".</summary>
    private void CreateLinks(string links)
    {
        foreach (var link in links.Split(' ').Select(link => link.Split('=')))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(_top["repo/" + link[0]])!);
            SymbolicLinks.CreateToFile(_top["repo/" + link[0]], link[1]);
        }
    }

    private string[] ReadOutside() =>
        [
            .. Directory
                .EnumerateFiles(_top["outside"], "*", SearchOption.AllDirectories)
                .Append(_top["repo/.git/config"])
                .Order(StringComparer.Ordinal)
                .Select(file => $"{file} {File.ReadAllText(file)}"),
        ];

    [Theory]
    [InlineData("name.txt=../outside/note.txt", "outside the scanned root")]
    [InlineData("name.txt=second second=third third=../outside/note.txt", "outside the scanned root")]
    [InlineData("door=../outside/below name.txt=door/../note.txt", "outside the scanned root")]
    [InlineData("deploy/up=.. name.txt=deploy/up/../outside/note.txt", "outside the scanned root")]
    [InlineData("name.txt=.git/config", "a folder that is not scanned")]
    [InlineData("door=.git name.txt=door/config", "a folder that is not scanned")]
    [InlineData("name.txt=node_modules/a/name.txt", "a folder that is not scanned")]
    [InlineData("name.txt=obj/project.assets.json", "a folder that is not scanned")]
    [InlineData("name.txt=names/a/name.txt", null)]
    [InlineData("door=names/a name.txt=door/../a/name.txt", null)]
    [InlineData("name.txt=../repo/names/a/name.txt", null)]
    [InlineData("name.txt=packages/shop/name.txt", null)]
    public async Task A_link_is_read_only_if_it_ends_at_a_scanned_file(string links, string? gap)
    {
        _top.WithFile("repo/main.tf", ShowsFile).WithFile("repo/obj/project.assets.json", Marker);
        Array.ForEach(["node_modules/a", "names/a", "packages/shop"], folder => _top.WithFile($"repo/{folder}/name.txt", Marker));
        CreateLinks(links);

        var (_, json, _) = await ShopFixture.RunAsync("scan", _top["repo"], "--format", "json");

        Assert.Equal(gap is null, json.Contains(Marker, StringComparison.Ordinal));
        Assert.Equal(gap is not null, json.Contains($"{gap}; not followed", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("report/spof.html=../../outside/note.txt", true)]
    [InlineData("report/spof.html=../../outside/note.txt", false)]
    [InlineData("report/spof.html=../../outside/new.txt", true)]
    [InlineData("report=../outside", true)]
    [InlineData("report=../outside", false)]
    [InlineData("report/spof.html=../.git/config", true)]
    [InlineData("door=../outside/below report/spof.html=../door/../note.txt", true)]
    public async Task An_output_does_not_follow_a_link_out_of_the_repository(string links, bool isWorkingTree)
    {
        CreateLinks(links);
        var before = ReadOutside();
        var (git, moved) = (_top["repo/.git"], _top[isWorkingTree ? "repo/.git" : "git"]);
        Move(git, moved);

        var (code, _, error) = await ShopFixture.RunAsync("scan", _top["repo"], "-o", _top["repo/report/spof.html"]);

        Move(moved, git);
        Assert.Equal(2, code);
        Assert.Contains("symbolic link", error, StringComparison.Ordinal);
        Assert.Equal(before, ReadOutside());

        static void Move(string from, string to)
        {
            if (from != to)
            {
                Directory.Move(from, to);
            }
        }
    }

    [Fact]
    public async Task An_output_follows_a_link_that_is_not_in_a_repository()
    {
        SymbolicLinks.CreateToFile(_top["latest.json"], "outside/note.txt");

        await ShopFixture.RunAsync("scan", _top["repo"], "-o", _top["latest.json"], "-o", _top["repo/.git/spof.json"]);

        Assert.Equal(File.ReadAllText(_top["repo/.git/spof.json"]), File.ReadAllText(_top["outside/note.txt"]));
    }

    [Theory]
    [InlineData(".spof=../outside", "baseline create")]
    [InlineData(".spof=.git", "baseline create")]
    [InlineData("door=../outside/below .spof=door/..", "baseline create")]
    [InlineData("door=../outside/below .spof=door/..", "risk accept web --owner a --reason b --until 30d")]
    [InlineData("door=../outside/below AGENTS.md=door/../note.txt", "init --agents")]
    [InlineData(".spof.lock=../outside/new.txt", "baseline create")]
    [InlineData("AGENTS.md=.git/config", "init --agents")]
    [InlineData(".github=../outside", "init --ci github")]
    [InlineData("a.spof=../outside/note.txt", "fragment -o a.spof")]
    [InlineData("src=../outside", "scan src")]
    [InlineData("src=.git", "scan src/.")]
    [InlineData("known.json=../outside/note.txt", "scan --baseline known.json")]
    [InlineData("known.json=../outside/note.txt", "scan --from known.json")]
    [InlineData("prices.yml=../outside/note.txt", "advise --prices prices.yml")]
    [InlineData("door=../outside/below spof.yml=door/../note.txt", "scan")]
    public async Task No_command_follows_a_link_out_of_the_repository(string links, string command)
    {
        CreateLinks(links);
        var before = ReadOutside();

        var (code, output, error) = await ProcessState.RunSpofAsync(command.Split(' '), workingDirectory: _top["repo"]);

        Assert.Equal(2, code);
        Assert.Contains("outside", error, StringComparison.Ordinal);
        Assert.DoesNotContain(Marker, output + error, StringComparison.Ordinal);
        Assert.Equal(before, ReadOutside());
    }

    [Theory]
    [InlineData("repo/cache", false)]
    [InlineData("repo/linked", false)]
    [InlineData("outside/cache", true)]
    public async Task A_cache_inside_the_repository_is_not_used(string cache, bool isUsed)
    {
        CreateLinks("linked=../outside");
        _top.WithFile("repo/Web/Web.csproj", ShopFixture.WebProject).WithFile("repo/Web/Program.cs", ShopFixture.WebProgram);

        await ProcessState.RunSpofAsync(
            ["scan", _top["repo"]],
            new Dictionary<string, string> { [CacheLocation.EnvironmentVariableName] = _top[cache] }
        );

        Assert.Equal(isUsed, Directory.Exists(_top[cache]) && Directory.GetFiles(_top[cache], "*.json").Length > 0);
    }

    [Fact]
    public void A_link_whose_target_cannot_be_decoded_is_not_followed()
    {
        _top.WithFile("repo/a\uFFFD", "");
        CreateLinks("name.txt=a\uFFFD");

        Assert.False(new ScanRoot(_top["repo"]).Contains(_top["repo/name.txt"]));
    }

    [Fact]
    public async Task A_folder_below_a_tool_folder_can_be_scanned_by_its_name()
    {
        _top.WithFile("repo/node_modules/shop/app.yaml", ShopFixture.Manifest)
            .WithFile("repo/node_modules/shop/spof.yml", "gate: { failOn: none }");

        Assert.True(new ScanRoot(_top["repo"], "node_modules/shop").Contains(_top["repo/node_modules/shop/app.yaml"]));
        Assert.Equal(0, (await ShopFixture.RunAsync("scan", _top["repo/node_modules/shop"])).Code);
    }

    [Fact]
    [EndToEnd]
    public async Task A_program_in_the_repository_does_not_replace_Git()
    {
        Directory.Delete(_top["repo/.git"], recursive: true);
        await ExternalPrograms.CommitAsync(_top["repo"]);
        _top.WithFile("repo/git", "#!/bin/sh\ntouch ran\n");
        await ExternalPrograms.RunAsync(_top["repo"], ["chmod", "+x", "git"]);

        var (code, _, error) = await SpofProcess.RunAsync(["scan", "--since", "HEAD"], workingDirectory: _top["repo"]);

        Assert.False(File.Exists(_top["repo/ran"]));
        Assert.True(code == 0, error);
    }
}
