using Microsoft.CodeAnalysis.Text;
using SpofAnalyzers.Code;

namespace SpofAnalyzers.Tests.Facts;

public sealed class ConfigurationViewTests
{
    private static ConfigurationView CreateView(params (string Path, string Text)[] files) =>
        ConfigurationView.FromFiles(
            files.Select(f => (f.Path, SourceText.From(f.Text))),
            FactOptions.Default.IgnoredEnvironments
        );

    private static string FormatValues(ConfigurationView view, string key) =>
        string.Join(" ", view.GetValues(key).Select(v => $"{v.Environment ?? "base"}={v.Value}"));

    [Fact]
    public void A_loopback_host_in_the_base_file_is_a_placeholder() =>
        Assert.Empty(
            CreateView(("appsettings.json", """{"ConnectionStrings":{"A":"Host=localhost;Database=x"}}"""))
                .GetValues("ConnectionStrings:A")
        );

    [Fact]
    public void Other_values_in_the_base_file_are_evidence() =>
        Assert.Equal(
            "base=Host=db01.corp",
            FormatValues(
                CreateView(("appsettings.json", """{"ConnectionStrings":{"A":"Host=db01.corp"}}""")),
                "connectionstrings:a"
            )
        );

    [Theory]
    [InlineData("Development")]
    [InlineData("test")]
    [InlineData("Local")]
    public void Ignored_environments_provide_no_values(string environment) =>
        Assert.Empty(CreateView(($"appsettings.{environment}.json", """{"A":"http://db01.corp"}""")).GetValues("A"));

    [Fact]
    public void Each_other_environment_overlays_the_base_file()
    {
        var view = CreateView(
            ("appsettings.json", """{"A":"http://base.corp","B":"http://b.corp"}"""),
            ("appsettings.Production.json", """{"A":"http://prod.corp"}"""),
            ("appsettings.Staging.json", """{"A":"http://stage.corp"}""")
        );
        Assert.Equal("Production=http://prod.corp Staging=http://stage.corp", FormatValues(view, "A"));
        Assert.Equal("base=http://b.corp", FormatValues(view, "B"));
    }

    [Fact]
    public void Application_specific_files_override_appsettings() =>
        Assert.Equal(
            "base=http://app.corp",
            FormatValues(
                CreateView(
                    ("appsettings.json", """{"A":"http://a.corp"}"""),
                    ("Shop.settings.json", """{"A":"http://app.corp"}""")
                ),
                "A"
            )
        );

    [Fact]
    public void An_appsettings_overlay_does_not_override_an_application_specific_file() =>
        Assert.Equal(
            "base=http://app.corp",
            FormatValues(
                CreateView(
                    ("appsettings.Production.json", """{"A":"http://a.corp"}"""),
                    ("Shop.settings.json", """{"A":"http://app.corp"}""")
                ),
                "A"
            )
        );

    [Fact]
    public void An_empty_value_is_treated_as_supplied_externally() =>
        Assert.Empty(CreateView(("appsettings.json", """{"A":""}""")).GetValues("A"));

    [Fact]
    public void Values_record_their_line()
    {
        var value = Assert.Single(CreateView(("src/appsettings.json", "{\n  \"A\": \"http://db01.corp\"\n}")).GetValues("A"));
        Assert.Equal("src/appsettings.json", value.Path);
        Assert.Equal(
            (1, 7),
            (value.Location.GetLineSpan().StartLinePosition.Line, value.Location.GetLineSpan().StartLinePosition.Character)
        );
    }

    [Fact]
    public void Files_in_different_folders_are_not_merged() =>
        Assert.Equal(
            "base=http://a.corp Production=http://b.corp",
            FormatValues(
                CreateView(
                    ("a/appsettings.json", """{"A":"http://a.corp"}"""),
                    ("b/appsettings.Production.json", """{"A":"http://b.corp"}""")
                ),
                "A"
            )
        );

    [Fact]
    public void Malformed_and_unrelated_files_are_skipped() =>
        Assert.Empty(
            CreateView(("package.json", """{"A":"x"}"""), ("launchSettings.json", """{"A":"x"}"""), ("appsettings.json", "{"))
                .GetValues("A")
        );

    [Theory]
    [InlineData("appsettings.json", null, false)]
    [InlineData("/x/appsettings.Production.json", "Production", false)]
    [InlineData("Shop.Api.settings.json", null, true)]
    [InlineData("Shop.Api.settings.Staging.json", "Staging", true)]
    public void The_file_name_determines_the_environment_and_kind(string path, string? environment, bool isAppSpecific) =>
        Assert.Equal(new ConfigurationFileName(environment, isAppSpecific), ConfigurationFileName.Parse(path));

    [Theory]
    [InlineData("settings.json")]
    [InlineData("appsettingsx.json")]
    [InlineData("appsettings.yaml")]
    [InlineData("local.settingsfoo.json")]
    public void Files_with_other_names_are_not_configuration_files(string path) => Assert.Null(ConfigurationFileName.Parse(path));
}
