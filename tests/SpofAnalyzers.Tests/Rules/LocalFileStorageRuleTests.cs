using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class LocalFileStorageRuleTests
{
    private static RuleTest Test => new() { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF4011" };

    private static string CreateProgram(
        string body,
        string read = "app.UseStaticFiles();",
        string start = "",
        string members = ""
    ) =>
        $$"""
            var builder = WebApplication.CreateBuilder(args);
            {{start}}
            var app = builder.Build();
            {{read}}
            app.MapPost("/files", (IFormFile file, Files files) => files.SaveAsync(file));
            app.Run();
            public sealed class FileOptions2 { public string Root { get; set; } = ""; }
            public sealed class Files(IWebHostEnvironment environment, FileOptions2 options, IConfiguration configuration)
            {
                {{members}}
                public async Task SaveAsync(IFormFile file)
                {
                    await Task.Yield();
                    Use(environment, options, configuration);
                    {{body}}
                }
                static void Use(params object[] all) { }
            }
            """;

    [Theory]
    [InlineData(
        "using var stream = [|new FileStream(Path.Combine(environment.WebRootPath, \"images\", file.FileName), FileMode.Create)|]; await file.CopyToAsync(stream);"
    )]
    [InlineData(
        "var path = Path.Combine(environment.ContentRootPath, \"documents\", file.FileName); using var stream = File.[|Create|](path); await file.CopyToAsync(stream);"
    )]
    [InlineData("await File.[|WriteAllTextAsync|](Path.Combine(AppContext.BaseDirectory, \"orders.json\"), \"{}\");")]
    [InlineData("File.[|WriteAllBytes|](environment.ContentRootPath + \"/invoices/\" + file.FileName, []);")]
    [InlineData("File.[|AppendAllText|]($\"{environment.ContentRootPath}/orders.csv\", file.FileName);")]
    [InlineData("File.[|Create|](Path.Combine(environment.ContentRootPath, \"a\", \"b\", \"c\", file.FileName));")]
    [InlineData("File.[|Create|](Path.Combine(environment.WebRootPath ?? \"public\", file.FileName));")]
    [InlineData("File.[|WriteAllText|](\"uploads/\" + file.FileName, \"\");")]
    [InlineData("File.[|WriteAllText|](Path.Combine(\"App_Data\", file.FileName), \"\");")]
    [InlineData("File.[|WriteAllText|](Path.Combine(Directory.GetCurrentDirectory(), \"orders\", file.FileName), \"\");")]
    [InlineData(
        "var folder = Path.Combine(environment.WebRootPath, \"images\"); var path = Path.Combine(folder, file.FileName); using var stream = File.[|OpenWrite|](path);"
    )]
    [InlineData("File.[|Copy|](\"/tmp/in\", Path.Combine(environment.ContentRootPath, \"catalog\", file.FileName));")]
    [InlineData(
        "using var writer = [|new StreamWriter(Path.Combine(environment.ContentRootPath, \"orders.csv\"))|]; writer.Write(file.FileName);"
    )]
    public Task Files_in_the_application_folder_are_reported(string body) => Test.VerifyAsync(CreateProgram(body));

    [Theory]
    [InlineData("File.WriteAllText(Path.Combine(Path.GetTempPath(), file.FileName), \"\");")]
    [InlineData("File.WriteAllText(Path.Combine(environment.ContentRootPath, \"temp\", file.FileName), \"\");")]
    [InlineData("File.AppendAllText(Path.Combine(environment.ContentRootPath, \"logs\", \"orders.txt\"), \"\");")]
    [InlineData("File.WriteAllText(Path.Combine(environment.ContentRootPath, \"thumbnailCache\", file.FileName), \"\");")]
    [InlineData("File.WriteAllText(Path.Combine(options.Root, \"uploads\", file.FileName), \"\");")]
    [InlineData("File.WriteAllText(Path.Combine(configuration[\"Files:Root\"]!, file.FileName), \"\");")]
    [InlineData("File.WriteAllText(Path.Combine(\"/mnt/files\", file.FileName), \"\");")]
    [InlineData("using var stream = new FileStream(Path.Combine(environment.ContentRootPath, \"prices.json\"), FileMode.Open);")]
    [InlineData(
        "File.Copy(Path.Combine(environment.ContentRootPath, \"prices.json\"), Path.Combine(options.Root, file.FileName));"
    )]
    [InlineData(
        "if (environment.IsDevelopment()) { File.WriteAllText(Path.Combine(environment.ContentRootPath, \"openapi.json\"), \"\"); }"
    )]
    public Task Other_files_are_not_reported(string body) => Test.VerifyAsync(CreateProgram(body));

    [Theory]
    [InlineData(
        "private string PathOf(string name) => Path.Combine(environment.ContentRootPath, \"quotes\", name);",
        "PathOf(file.FileName)"
    )]
    [InlineData(
        "private string Folder { get { return Path.Combine(environment.ContentRootPath, \"quotes\"); } }",
        "Path.Combine(Folder, file.FileName)"
    )]
    public Task A_path_built_by_a_class_member_is_followed(string member, string path) =>
        Test.VerifyAsync(CreateProgram($"File.[|WriteAllText|]({path}, \"\");", members: member));

    [Theory]
    [InlineData(
        "private string PathOf(string name) => Path.Combine(configuration[\"Files:Root\"]!, name);",
        "PathOf(file.FileName)"
    )]
    [InlineData(
        "private string PathOf(string name) { if (name == \"\") { return Path.GetTempPath(); } return Path.Combine(environment.ContentRootPath, name); }",
        "PathOf(file.FileName)"
    )]
    [InlineData(
        "private string Folder => Path.Combine(environment.ContentRootPath, \"temp\");",
        "Path.Combine(Folder, file.FileName)"
    )]
    public Task A_member_that_builds_another_path_is_not_reported(string member, string path) =>
        Test.VerifyAsync(CreateProgram($"File.WriteAllText({path}, \"\");", members: member));

    [Theory]
    [InlineData(false, "string")]
    [InlineData(true, "IFormFile")]
    public Task A_file_that_is_never_read_is_reported_only_if_users_upload_files(bool isReported, string input) =>
        Test.VerifyAsync(
            isReported,
            $$"""
            var app = WebApplication.Create(args);
            app.MapPost("/", ({{input}} data) => File.[|WriteAllText|](Path.Combine(AppContext.BaseDirectory, "orders.csv"), $"{data}"));
            """
        );

    [Fact]
    public Task A_file_written_at_startup_is_not_reported() =>
        Test.VerifyAsync(
            CreateProgram(
                "Use(file);",
                start: "File.WriteAllText(Path.Combine(builder.Environment.ContentRootPath, \"version.json\"), \"{}\");"
            )
        );

    [Fact]
    public async Task The_message_names_the_root() =>
        Assert.Equal(
            "'File.WriteAllText' writes to the local disk under 'WebRootPath'. The files are lost with the machine, and other replicas do not see them. Use blob storage or a shared volume.",
            Assert
                .Single(
                    await Test.RunAsync(
                        CreateProgram("File.WriteAllText(Path.Combine(environment.WebRootPath, file.FileName), \"\");")
                    )
                )
                .GetMessage()
        );
}
