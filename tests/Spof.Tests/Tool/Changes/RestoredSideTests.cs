using System.Text.Json;
using Spof.Analysis;
using Spof.Analysis.Changes;
using Spof.Model;
using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Changes;

/// <summary>Compares scans of which only one has a package. Its model shows that a route requires a vendor.</summary>
public sealed class RestoredSideTests : IDisposable
{
    private const string AssetsFile = "desk/obj/project.assets.json";
    private const string Remark = "the comparison ignores Acme.Billing";

    private readonly ShopFixture _repository = new();
    private readonly TemporaryFolder _packages = new();

    public void Dispose()
    {
        _repository.Dispose();
        _packages.Dispose();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_restore_of_one_side_is_no_change_but_a_lost_replica_is(bool isBaselineRestored)
    {
        WriteSystem(replicas: 2, "Billing");
        Restore(isBaselineRestored ? ["Billing"] : []);
        await _repository.RunOnFolderAsync("baseline", "create");
        Restore(isBaselineRestored ? [] : ["Billing"]);

        var (code, text, error) = await CompareWithFileAsync();

        Assert.True(code == 0, text + error);
        Assert.Contains("nothing new", text, StringComparison.Ordinal);
        Assert.Contains(Remark, text, StringComparison.Ordinal);
        Assert.Equal(!isBaselineRestored, text.Contains("api.billing.com", StringComparison.Ordinal));

        WriteSystem(replicas: 1, "Billing");
        Assert.Equal(1, (await CompareWithFileAsync()).Code);
    }

    [Fact]
    public async Task A_call_of_an_added_package_is_new_although_the_base_commit_is_not_restored()
    {
        WriteSystem(replicas: 2, "Billing");
        await ExternalPrograms.CommitAsync(_repository.Folder);
        WriteSystem(replicas: 2, "Billing", "Mail");
        Restore("Billing", "Mail");

        var (code, text, error) = await CompareAsync("HEAD");

        Assert.True(code == 1, text + error);
        Assert.Matches(@"new +api\.mail\.com", text);
        Assert.DoesNotContain("api.billing.com", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, 0)]
    [InlineData(true, 1)]
    public async Task A_missing_package_does_not_hide_a_new_call_into_another(bool isCallNew, int expected)
    {
        _repository.Write("spof.yml", "gate: { coverage: 0 }");
        WriteSystem(replicas: 2, "Billing", "Mail");
        var path = _repository.GetPath("desk/Program.cs");
        if (isCallNew)
        {
            File.WriteAllText(
                path,
                File.ReadAllText(path).Replace("new MailClient().SendAsync()", "Task.Yield()", StringComparison.Ordinal)
            );
        }

        Restore("Billing", "Mail");
        await _repository.RunOnFolderAsync("baseline", "create");
        WriteSystem(replicas: 2, "Billing", "Mail");
        Restore("Mail");

        var (code, text, error) = await CompareWithFileAsync();

        Assert.True(code == expected, text + error);
    }

    [Fact]
    public async Task A_finding_is_neither_resolved_nor_pruned_because_its_package_is_missing()
    {
        _repository.Write("spof.yml", "gate: { coverage: 0 }");
        WriteSystem(replicas: 2, "Billing");
        Restore("Billing");
        await _repository.RunOnFolderAsync("baseline", "create");
        await ExternalPrograms.CommitAsync(_repository.Folder);
        Restore();

        var (_, text, _) = await CompareAsync("HEAD");
        var (_, _, pruneError) = await _repository.RunOnFolderAsync("baseline", "prune");

        Assert.Contains("nothing new", text, StringComparison.Ordinal);
        Assert.Contains(Remark, text, StringComparison.Ordinal);
        Assert.Contains("Run: dotnet restore", pruneError, StringComparison.Ordinal);
    }

    [Fact]
    public void A_package_that_the_same_project_lacks_on_both_sides_is_no_difference()
    {
        var partial = new PackageAvailability(["Acme.Billing"], [new("desk", ["acme.billing"])]);

        Assert.Empty(partial.FindDifferences(partial));
        Assert.Single(partial.FindDifferences(partial with { Missing = [] }));
    }

    [Theory]
    [InlineData(GapSubject.Packages, GateOutcome.Passed)]
    [InlineData(GapSubject.ProjectStatement, GateOutcome.Inconclusive)]
    public async Task A_failed_restore_is_not_an_input_that_the_change_broke(GapSubject subject, GateOutcome expected)
    {
        var before = await new SmallSystem().Deploy("desk", 2).ScanAsync();
        var gap = new Gap(new("desk/desk.csproj", 1), "It failed.", GapKind.Error) { Subject = subject };
        var now = before with { MinimumCoverage = 0, System = before.System with { Gaps = [gap] } };

        var compared = BaselineComparison.Compare(now, BaselineBuilder.Build(before));

        Assert.Equal(expected, QualityGate.Evaluate(compared, FindingLevel.Error, strict: false).Outcome);
    }

    private Task<(int Code, string Out, string Error)> CompareWithFileAsync() =>
        CompareAsync(_repository.GetPath(".spof/baseline.json"));

    private Task<(int Code, string Out, string Error)> CompareAsync(string baseline) =>
        _repository.ScanAsync("--since", baseline, "--fail-on", "warning");

    /// <summary>Writes a program with a floating reference to the SDK of each vendor, and a route that calls it.</summary>
    private void WriteSystem(int replicas, params string[] vendors)
    {
        var routes = vendors.Select(vendor =>
            $"""app.MapGet("/{vendor}", async () => await new {vendor}Client().SendAsync());"""
        );
        string[] packages = [.. vendors.Select(vendor => $"Acme.{vendor}")];
        File.Delete(_repository.GetPath("deploy/app.yaml"));
        new SmallSystem()
            .AddProgram("desk", "", string.Join('\n', routes), "", packages)
            .AddUsings("desk", packages)
            .Deploy("desk", replicas)
            .WriteTo(_repository.Write);
    }

    /// <summary>Writes the result of a restore to a custom package folder. Each model is in an indirect dependency.</summary>
    private void Restore(params string[] vendors)
    {
        var libraries = new List<string>();
        foreach (var vendor in vendors)
        {
            _packages.WithFile($"{vendor}/README.md", "");
            _packages.WithFile(
                $"{vendor}.Core/spof/spof.catalog.json",
                $$"""
                { "libraries": [{
                  "server": "Http", "packages": ["Acme.{{vendor}}"], "namespaces": ["Acme.{{vendor}}"],
                  "vendor": { "name": "{{vendor}}", "host": "api.{{vendor.ToLowerInvariant()}}.com", "clientSuffixes": ["{{vendor}}Client"] }
                }] }
                """
            );
            libraries.Add(
                $$"""
                "Acme.{{vendor}}/1.0.0": { "type": "package", "path": "{{vendor}}", "dependencies": { "Acme.{{vendor}}.Core": "1.0.0" } },
                "Acme.{{vendor}}.Core/1.0.0": { "type": "package", "path": "{{vendor}}.Core" }
                """
            );
        }

        _repository.Write(
            AssetsFile,
            $$"""
            {
              "targets": { "net11.0": { {{string.Join(',', libraries)}} } },
              "libraries": { {{string.Join(',', libraries)}} },
              "packageFolders": { {{JsonSerializer.Serialize(_packages.Root)}}: {} }
            }
            """
        );
    }
}
