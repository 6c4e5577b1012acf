namespace Spof.EndToEnd.Tests.Packaging;

/// <summary>Defines the projects of the consumer solution, one for each usage scenario.</summary>
internal static class Consumers
{
    private const string Payments = """{ "Payments": { "Url": "https://api.stripe.com" } }""";

    /// <summary>Code that the rule reports only as a suggestion: a dictionary that is filled and never emptied.</summary>
    private const string Register = """
        namespace Shop
        {
            public sealed class Price
            {
                public string Sku { get; set; }
            }

            public static class Register
            {
                private static readonly System.Collections.Generic.Dictionary<string, Price> Known = new System.Collections.Generic.Dictionary<string, Price>();

                public static void Note(Price price)
                {
                    Known[price.Sku] = price;
                }

                public static Price Find(string sku)
                {
                    return Known.TryGetValue(sku, out var price) ? price : null;
                }
            }
        }
        """;

    /// <summary>Code that SPOF3006 reports but cannot fix, in a file that sorts before all others.</summary>
    public const string Unfixable = """
        using System.Net.Http;

        namespace Shop
        {
            public static class Accounts
            {
                public static readonly HttpClient Client = new HttpClient(new HttpClientHandler { UseCookies = false });
            }
        }
        """;

    /// <summary>The readme that a package gallery shows.</summary>
    public static string PageOfPackage { get; } =
        File.ReadAllText(Checkout.GetPath("src", "SpofAnalyzers.Package", "README.md")).ReplaceLineEndings("\n");

    public static IReadOnlyList<Consumer> All { get; } =
    [
        new("Plain") { Files = [("appsettings.json", Payments), ("Register.cs", Register)] },
        new("EditorConfigError") { Files = [(".editorconfig", "[*.cs]\ndotnet_diagnostic.SPOF3006.severity = error\n")] },
        new("EditorConfigNone") { Files = [(".editorconfig", "[*.cs]\ndotnet_diagnostic.SPOF3006.severity = none\n")] },
        new("WarningsAsErrors")
        {
            Properties = "<TreatWarningsAsErrors>true</TreatWarningsAsErrors>",
            Files = [("appsettings.json", Payments)],
        },
        new("TestProject") { Properties = "<IsTestProject>true</IsTestProject>", Files = [("appsettings.json", Payments)] },
        new("NoConfiguration")
        {
            Properties = "<SpofIncludeConfigurationFiles>false</SpofIncludeConfigurationFiles>",
            Files = [("appsettings.json", Payments)],
        },
        new("OwnAdditionalFile")
        {
            Items = """
                <ItemGroup><AdditionalFiles Include="appsettings.json" /></ItemGroup>
                <Target Name="ListFiles" AfterTargets="CoreCompile"><WriteLinesToFile File="additional.txt" Lines="@(AdditionalFiles->'%(Filename)%(Extension)')" Overwrite="true" /></Target>
                """,
            Files =
            [
                ("appsettings.json", Payments),
                ("appsettings.Production.json", "{}"),
                ("OwnAdditionalFile.settings.json", "{}"),
                ("other.json", "{}"),
                ("bin/appsettings.json", "{}"),
                ("deep/appsettings.json", "{}"),
            ],
        },
        CreatePartnerConsumer("Cataloged", ""),
        CreatePartnerConsumer("NoCatalog", "<SpofIncludeCatalogs>false</SpofIncludeCatalogs>"),
        CreatePartnerConsumer("CatalogOfPackage", "<SpofIncludeCatalogs>false</SpofIncludeCatalogs>") with
        {
            Items =
                $"""<ItemGroup><PackageReference Include="{CatalogPackage.Id}" Version="{CatalogPackage.Version}" PrivateAssets="all" /></ItemGroup>""",
        },
        CreatePresetConsumer("None", "none"),
        CreatePresetConsumer("Minimal", "minimal"),
        CreatePresetConsumer("Minimal", "minimal") with
        {
            Name = "MinimalAsErrors",
            Properties = "<SpofAnalysisMode>minimal</SpofAnalysisMode><TreatWarningsAsErrors>true</TreatWarningsAsErrors>",
        },
        CreatePresetConsumer("Recommended", "recommended"),
        CreatePresetConsumer("Strict", "Strict"),
        CreatePresetConsumer("StrictErrors", "strict-errors"),
        CreatePresetConsumer(
            "UserWins",
            "strict-errors",
            (".editorconfig", "[*.cs]\ndotnet_diagnostic.SPOF3006.severity = suggestion\n"),
            (".globalconfig", "is_global = true\ndotnet_diagnostic.SPOF4001.severity = none\n")
        ),
        CreatePresetConsumer("Mistyped", "strickt"),
        // Sets the mode in a file in a parent folder of the project.
        new("InheritedMode")
        {
            Files =
            [
                (
                    "Directory.Build.props",
                    """<Project><Import Project="../Directory.Build.props" /><PropertyGroup><SpofAnalysisMode>minimal</SpofAnalysisMode></PropertyGroup></Project>"""
                ),
                ("appsettings.json", Payments),
            ],
        },
        CreateLanguageVersionConsumer(
            "CSharp7",
            "7.3",
            """
            using System.Threading.Tasks;
            public class Basket
            {
                public (int Count, decimal Total) Sum { get; set; }
                public async Task<int> Count() { await Task.Yield(); return Sum.Count is int count ? count : default; }
            }
            """
        ),
        CreateLanguageVersionConsumer(
            "CSharp9",
            "9.0",
            """
            public record Basket(string Sku, int Count)
            {
                public bool IsMany => Count is > 1 and not 3;
                public static Basket Empty { get; } = new("", 0);
            }
            """
        ),
        CreateLanguageVersionConsumer(
            "CSharp12",
            "12.0",
            """"
            namespace Shop;
            using Line = (string Sku, int Count);
            public class Basket(string owner)
            {
                public required string Name { get; init; }
                public Line[] Lines { get; } = [("a", 1), .. new Line[] { ("b", 2) }];
                public string Text => $$"""{{owner}}: {{Lines is [var first, ..]}}""";
            }
            """"
        ),
        CreateLanguageVersionConsumer(
            "Newest",
            "preview",
            """
            namespace Shop;
            public static class Baskets
            {
                extension(string sku)
                {
                    public bool IsEmpty => sku.Length == 0;
                }
            }
            public partial class Basket
            {
                public string Name { get => field ?? ""; set => field = value; }
                public int Count(params System.ReadOnlySpan<string> skus) => skus.Length;
                public static void Rename(Basket basket) => basket?.Name = nameof(System.Collections.Generic.List<>);
            }
            """
        ),
        new("Page")
        {
            Properties = "<ImplicitUsings>enable</ImplicitUsings><SpofAnalysisMode>strict</SpofAnalysisMode>",
            Files = [("Program.cs", PageOfPackage.Split("```csharp\n")[1].Split("```")[0])],
        },
        new("Fixed") { Files = [("Accounts.cs", Unfixable)] },
        new("Accepting")
        {
            Properties = "<LangVersion>7.3</LangVersion>",
            Files =
            [
                (
                    "Prices.cs",
                    """
                    using SpofAnalyzers;
                    namespace Shop
                    {
                        public static class Prices
                        {
                            [AcceptSpof("SPOF3006", Owner = "team-prices", Until = "2001-01-01", Reason = "replaced soon")]
                            internal static readonly System.Net.Http.HttpClient Client = new System.Net.Http.HttpClient();
                        }
                    }
                    """
                ),
            ],
        },
    ];

    private static Consumer CreatePresetConsumer(string name, string mode, params (string Path, string Text)[] files) =>
        new(name)
        {
            Properties = $"<SpofAnalysisMode>{mode}</SpofAnalysisMode>",
            Files = [("appsettings.json", Payments), ("Register.cs", Register), .. files],
        };

    private static Consumer CreatePartnerConsumer(string name, string properties) =>
        new(name)
        {
            Properties = properties,
            Files = [("appsettings.json", """{ "Payments": { "Url": "https://api.partner-pay.internal" } }""")],
        };

    private static Consumer CreateLanguageVersionConsumer(string name, string version, string code) =>
        new(name) { Properties = $"<LangVersion>{version}</LangVersion>", Files = [("Basket.cs", code)] };
}
