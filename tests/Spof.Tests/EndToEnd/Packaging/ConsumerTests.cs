using System.Text.RegularExpressions;

namespace Spof.EndToEnd.Tests.Packaging;

/// <summary>Tests the package in a build with the real SDK.</summary>
[Collection(nameof(ConsumerBuild))]
[EndToEnd]
public sealed class ConsumerTests(ConsumerBuild build)
{
    [Fact]
    public void A_warning_includes_its_location_and_the_rule_page()
    {
        var found = Assert.Single(build.GetDiagnostics("Strict"), r => r.Id == "SPOF3006");
        Assert.Equal(("warning", "Program.cs", 11), (found.Level, found.File, found.Line));
        Assert.Contains("'Client' keeps its connections", found.Text, StringComparison.Ordinal);
        Assert.Matches(
            $@"Program\.cs\(11,\d+\): warning SPOF3006: .* \({Regex.Escape(PackedPackage.GetRulePageUrl("SPOF3006"))}\) \[.*Strict\.csproj\]",
            build.Output
        );
        Assert.True(build.IsBuilt("Strict"), build.Output);
    }

    [Fact]
    public void An_editorconfig_severity_applies()
    {
        Assert.Equal("error", build.GetSeverity("EditorConfigError", "SPOF3006"));
        Assert.False(build.IsBuilt("EditorConfigError"));
        Assert.Null(build.GetSeverity("EditorConfigNone", "SPOF3006"));
        Assert.True(build.IsBuilt("EditorConfigNone"), build.Output);
    }

    [Fact]
    public void Warnings_as_errors_fail_the_build()
    {
        Assert.Contains("error SPOF3001", FindOutputLine("WarningsAsErrors"), StringComparison.Ordinal);
        Assert.False(build.IsBuilt("WarningsAsErrors"));
        Assert.NotEqual(0, build.ExitCode);
    }

    [Fact]
    public void The_package_page_shows_the_actual_build_output() =>
        Assert.Equal(
            Consumers
                .PageOfPackage.Split('\n')
                .Where(l => l.StartsWith("Program.cs(", StringComparison.Ordinal))
                .Select(l => Regex.Replace(l, @",\d+\)", ")")),
            build
                .GetDiagnostics("Page")
                .Where(r => r.Id.StartsWith("SPOF", StringComparison.Ordinal))
                .OrderBy(r => r.Line)
                .ThenByDescending(r => r.Id, StringComparer.Ordinal)
                .Select(r => $"{r.File}({r.Line}): {r.Level} {r.Id}: {r.Text}")
        );

    /// <summary>
    /// Adding the package must not break a project that was created from an SDK template and treats warnings as errors.
    /// </summary>
    [Fact]
    public void A_new_project_builds_with_warnings_as_errors()
    {
        Assert.True(build.IsBuilt(ConsumerBuild.New), build.Output);
        Assert.Contains(build.GetDiagnostics(ConsumerBuild.New), r => r.Id == "SPOF5001" && r.Level == "note");
    }

    [Fact]
    public void An_address_is_read_from_the_configuration_file_beside_the_project()
    {
        Assert.Equal("warning", build.GetSeverity("Plain", "SPOF3001"));
        Assert.Contains(
            "api.stripe.com",
            Assert.Single(build.GetDiagnostics("Plain"), r => r.Id == "SPOF3001").Text,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(build.GetDiagnostics("NoConfiguration"), r =>
            r.Text.Contains("api.stripe.com", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void Only_the_project_its_configuration_files_catalogs_and_the_stage_are_added_and_each_only_once() =>
        Assert.Equal(
            [
                "OwnAdditionalFile.csproj",
                "OwnAdditionalFile.settings.json",
                "appsettings.Production.json",
                "appsettings.json",
                "spof.catalog.json",
                "spof.stage",
            ],
            File.ReadAllLines(Path.Combine(build.Root, "OwnAdditionalFile", "additional.txt")).Order(StringComparer.Ordinal)
        );

    [Fact]
    public void A_catalog_in_a_parent_folder_defines_third_parties()
    {
        Assert.Contains(
            "calls 'api.partner-pay.internal'",
            Assert.Single(build.GetDiagnostics("Cataloged"), r => r.Id == "SPOF3001").Text,
            StringComparison.Ordinal
        );
        Assert.True(RecommendsFallback("Cataloged"));
        Assert.False(RecommendsFallback("NoCatalog"));
    }

    [Fact]
    public void A_catalog_packaged_as_documented_is_passed_to_the_compiler()
    {
        // Only the package's catalog lists this internal name as a third party.
        Assert.True(RecommendsFallback("CatalogOfPackage"));
        Assert.False(RecommendsFallback("NoCatalog"));
    }

    [Fact]
    public void A_test_project_is_not_analyzed() =>
        Assert.DoesNotContain(build.GetDiagnostics("TestProject"), r => r.Id.StartsWith("SPOF", StringComparison.Ordinal));

    [Theory]
    [InlineData("Plain", "note", "warning", "note")]
    [InlineData("None", null, null, null)]
    [InlineData("Minimal", null, "warning", "note")]
    [InlineData("MinimalAsErrors", null, "error", "note")]
    [InlineData("Recommended", "warning", "warning", "note")]
    [InlineData("Strict", "warning", "warning", "warning")]
    [InlineData("StrictErrors", "error", "error", "error")]
    public void A_preset_decides_what_is_reported(string project, string? dns, string? thirdParty, string? state)
    {
        Assert.Equal(dns, build.GetSeverity(project, "SPOF3006"));
        Assert.Equal(thirdParty, build.GetSeverity(project, "SPOF3001"));
        Assert.Equal(state, build.GetSeverity(project, "SPOF4001"));
    }

    [Fact]
    public void A_preset_may_be_set_for_many_projects()
    {
        Assert.Null(build.GetSeverity("InheritedMode", "SPOF3006"));
        Assert.Equal("warning", build.GetSeverity("InheritedMode", "SPOF3001"));
    }

    [Fact]
    public void User_configuration_files_override_a_preset()
    {
        Assert.Equal("note", build.GetSeverity("UserWins", "SPOF3006"));
        Assert.Null(build.GetSeverity("UserWins", "SPOF4001"));
        Assert.Equal("error", build.GetSeverity("UserWins", "SPOF3001"));
    }

    [Fact]
    public void A_mistyped_preset_is_reported_and_has_no_effect()
    {
        Assert.Contains("SpofAnalysisMode is 'strickt'", build.Output, StringComparison.Ordinal);
        Assert.Equal("note", build.GetSeverity("Mistyped", "SPOF3006"));
    }

    [Theory]
    [InlineData("CSharp7")]
    [InlineData("CSharp9")]
    [InlineData("CSharp12")]
    [InlineData("Newest")]
    public void The_analyzers_run_on_every_language_version(string project)
    {
        Assert.True(build.IsBuilt(project), build.Output);
        Assert.Equal("note", build.GetSeverity(project, "SPOF3006"));
    }

    /// <summary>A build does not check whether an acceptance has expired.</summary>
    [Fact]
    public void An_accepted_finding_is_suppressed_and_another_is_still_reported()
    {
        Assert.True(build.IsBuilt("Accepting"), build.Output);
        Assert.Equal(
            [("Prices.cs", true), ("Program.cs", false)],
            build.GetDiagnostics("Accepting").Where(r => r.Id == "SPOF3006").Select(r => (r.File, r.IsSuppressed)).Order()
        );
    }

    /// <summary>An analyzer that cannot be loaded (CS8032), needs a newer compiler (CS9057) or throws (AD0001) only warns.</summary>
    [Fact]
    public void No_analyzer_fails_to_load_or_throws()
    {
        Assert.All(Consumers.All, c =>
            Assert.DoesNotContain(build.GetDiagnostics(c.Name), r =>
                r.Id is "AD0001" or "CS8032" or "CS9057" or "CS8034" or "CS8785"
            )
        );
        Assert.DoesNotMatch("AD0001|CS8032|CS9057|CS8034", build.Output);
    }

    // SPOF3001 recommends a fallback only for a third party.
    private bool RecommendsFallback(string project) =>
        build.GetDiagnostics(project).Any(r => r.Id == "SPOF3001" && r.Text.Contains("and a fallback", StringComparison.Ordinal));

    private string FindOutputLine(string project) =>
        build
            .Output.Split('\n')
            .FirstOrDefault(l =>
                l.Contains("SPOF3001", StringComparison.Ordinal) && l.Contains(project + ".csproj", StringComparison.Ordinal)
            )
        ?? "";
}
