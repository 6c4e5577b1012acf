using System.Diagnostics.CodeAnalysis;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using SpofAnalyzers.Code;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed partial class FactContextsTests
{
    private static FactContext? CreateContext(
        string[] options,
        OutputKind kind = OutputKind.ConsoleApplication,
        string assembly = "Contoso.Shop",
        MetadataReference[]? references = null,
        string source = "class A;"
    )
    {
        var compilation = CSharpCompilation.Create(
            assembly,
            [CSharpSyntaxTree.ParseText(source)],
            references ?? [.. ReferenceBag.All],
            new CSharpCompilationOptions(kind)
        );
        return FactContexts.GetOrCreate(compilation, new AnalyzerOptions([], new TestOptionsProvider(options)));
    }

    private static PortableExecutableReference CreateStubReference(string assembly) =>
        (PortableExecutableReference)MetadataReference.CreateFromImage(Emit(assembly));

    private static byte[] Emit(string assembly)
    {
        using var stream = new MemoryStream();
        var result = CSharpCompilation
            .Create(assembly, [], ReferenceBag.FrameworkOnly, new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary))
            .Emit(stream);
        Assert.True(result.Success);
        return stream.ToArray();
    }

    [Fact]
    public void A_hosted_executable_is_a_server() =>
        Assert.Equal(ApplicationKind.Server, CreateContext([])!.Options.ApplicationKind);

    [Fact]
    public void An_executable_without_host_is_a_tool() =>
        Assert.Equal(
            ApplicationKind.Tool,
            CreateContext([], references: [.. ReferenceBag.FrameworkOnly])!.Options.ApplicationKind
        );

    [Fact]
    public void A_library_is_a_server_layer_if_it_uses_dependency_injection_or_a_store()
    {
        Assert.Equal(ApplicationKind.Server, KindOf([], [.. ReferenceBag.All]));
        Assert.Equal(ApplicationKind.Server, KindOf([], [.. ReferenceBag.FrameworkOnly, CreateStubReference("Npgsql")]));
        Assert.Equal(ApplicationKind.Library, KindOf([], [.. ReferenceBag.FrameworkOnly]));
        Assert.Equal(ApplicationKind.Library, KindOf(["spof.application_kind = library"], [.. ReferenceBag.All]));

        static ApplicationKind KindOf(string[] options, MetadataReference[] references) =>
            CreateContext(options, OutputKind.DynamicallyLinkedLibrary, references: references)!.Options.ApplicationKind;
    }

    [Theory]
    [InlineData("using Microsoft.Extensions.DependencyInjection;", true)]
    [InlineData("global using global::Microsoft.Extensions.Logging;", true)]
    [InlineData("namespace Shop { using Microsoft.Extensions.Options; }", true)]
    [InlineData("namespace Microsoft.Extensions.DependencyInjection; static class ShopServices;", true)]
    [InlineData("using Microsoft.Win32; // Microsoft.Extensions", false)]
    public void A_library_without_packages_is_a_server_layer_only_if_it_imports_the_abstractions(string source, bool isLayer)
    {
        var context = CreateContext(
            [],
            OutputKind.DynamicallyLinkedLibrary,
            references: [.. ReferenceBag.FrameworkOnly],
            source: source
        );

        Assert.Equal(isLayer ? ApplicationKind.Server : ApplicationKind.Library, context!.Options.ApplicationKind);
    }

    [Theory]
    [InlineData("build_property.OutputType = WinExe")]
    [InlineData("build_property.UseMaui = true")]
    [InlineData("spof.application_kind = client")]
    public void A_client_app_is_recognized_by_its_build_properties(string option) =>
        Assert.Equal(ApplicationKind.Client, CreateContext([option])!.Options.ApplicationKind);

    [Fact]
    public void A_client_app_is_recognized_by_its_framework() =>
        Assert.Equal(
            ApplicationKind.Client,
            CreateContext(
                [],
                references: [.. ReferenceBag.All, CreateStubReference("Microsoft.AspNetCore.Components.WebAssembly")]
            )!.Options.ApplicationKind
        );

    [Fact]
    public void A_test_project_has_no_context() => Assert.Null(CreateContext(["build_property.IsTestProject = true"]));

    [Theory]
    [InlineData("xunit.v3.core")]
    [InlineData("nunit.framework")]
    [InlineData("BenchmarkDotNet")]
    public void Test_frameworks_are_recognized_by_reference(string assembly) =>
        Assert.Null(CreateContext([], references: [.. ReferenceBag.All, CreateStubReference(assembly)]));

    [Theory]
    [InlineData("Contoso.Shop.Tests")]
    [InlineData("Contoso.Benchmarks")]
    public void Test_and_benchmark_projects_are_recognized_by_name(string assembly) =>
        Assert.Null(CreateContext([], assembly: assembly));

    [Fact]
    public void Own_domains_are_inferred_from_the_root_namespace_and_the_repository()
    {
        Assert.Equal(["contoso"], CreateContext([])!.Options.Hosts.OwnDomains);
        Assert.Equal(
            ["fabrikam.com", "contoso"],
            CreateContext(["build_property.RepositoryUrl = https://git.fabrikam.com/x"])!.Options.Hosts.OwnDomains
        );
        Assert.Equal(
            ["fabrikam.co.uk", "contoso"],
            CreateContext(["build_property.PackageProjectUrl = https://www.fabrikam.co.uk/x"])!.Options.Hosts.OwnDomains
        );
        Assert.Equal(
            ["contoso"],
            CreateContext(["build_property.RepositoryUrl = https://github.com/x/y"])!.Options.Hosts.OwnDomains
        );
        Assert.Empty(CreateContext([], assembly: "Microsoft.Shop")!.Options.Hosts.OwnDomains);
    }

    [Fact]
    public void List_pair_and_enumeration_options_are_read()
    {
        var options = CreateContext([
            "spof.internal_domains = corp.contoso.com; fabrikam.net",
            "spof.third_party_hosts = pay.bank.eu=payments, sms.eu",
            "spof.ignored_environments = Demo",
            "spof.application_kind = library",
            "spof.allowed_hosts = x.eu",
        ])!.Options;
        Assert.Equal(["corp.contoso.com", "fabrikam.net"], options.Hosts.OwnDomains);
        Assert.Equal([new("pay.bank.eu", "payments"), new("sms.eu", "third party")], options.Hosts.ThirdPartyHosts);
        Assert.Equal(["Demo"], options.IgnoredEnvironments);
        Assert.Equal(ApplicationKind.Library, options.ApplicationKind);
        Assert.Contains("x.eu", options.AllowedHosts);
        Assert.Contains("169.254.169.254", options.AllowedHosts);
    }

    [Fact]
    public void Invalid_option_values_fall_back_to_defaults()
    {
        var options = CreateContext(["spof.application_kind = spaceship", "spof.ignored_environments ="])!.Options;
        Assert.Equal(ApplicationKind.Server, options.ApplicationKind);
        Assert.Contains("Development", options.IgnoredEnvironments);
    }

    [Fact]
    public void The_rule_pages_document_exactly_the_options_that_are_read()
    {
        var read = typeof(OptionKeys).GetFields().Select(f => (string)f.GetRawConstantValue()!).Order(StringComparer.Ordinal);
        var named = Directory
            .GetFiles(Checkout.GetPath("docs", "rules"), "*.md")
            .SelectMany(p => GetOptionKeyRegex().Matches(File.ReadAllText(p)))
            .Select(m => m.Groups["key"].Value)
            .Distinct()
            .Order(StringComparer.Ordinal);
        Assert.Equal(read, named);
    }

    /// <summary>In inline code or at the start of a line of configuration.</summary>
    [GeneratedRegex(@"(^|`)(?<key>(spof|SPOF\d{4})\.(?!yml|json)[a-z_]+)(`| =)", RegexOptions.Multiline)]
    private static partial Regex GetOptionKeyRegex();

    private sealed class TestOptionsProvider(string[] lines) : AnalyzerConfigOptionsProvider
    {
        private readonly DictionaryOptions _values = new(
            lines.Select(l => l.Split('=', 2)).ToDictionary(p => p[0].Trim(), p => p[1].Trim(), StringComparer.OrdinalIgnoreCase)
        );

        public override AnalyzerConfigOptions GlobalOptions => _values;

        public override AnalyzerConfigOptions GetOptions(SyntaxTree tree) => _values;

        public override AnalyzerConfigOptions GetOptions(AdditionalText textFile) => _values;

        private sealed class DictionaryOptions(Dictionary<string, string> values) : AnalyzerConfigOptions
        {
            public override bool TryGetValue(string key, [NotNullWhen(true)] out string? value) =>
                values.TryGetValue(key, out value);
        }
    }
}
