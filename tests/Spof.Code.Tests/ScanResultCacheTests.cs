using Spof.Code.Caching;
using Spof.Code.Tests.Harness;

namespace Spof.Code.Tests;

/// <summary>Tests that the result of a whole command is reused only while no file, package or option has changed.</summary>
public sealed class ScanResultCacheTests : IDisposable
{
    private readonly Repository _repository = new Repository().AddFile("Shop/Program.cs", "return;");
    private CodeReaderOptions _options;

    public ScanResultCacheTests()
    {
        var packages = Path.GetFullPath("../restored", _repository.Root).Replace('\\', '/');
        _repository.AddFile("Shop/obj/project.assets.json", $$"""{ "packageFolders": { "{{packages}}": {} } }""");
        _options = new()
        {
            RootPath = _repository.Root,
            FolderPath = "Shop",
            CacheFolder = _repository["../cache"],
            PackageFolders = [_repository.Packages],
        };
    }

    public void Dispose() => _repository.Dispose();

    [Theory]
    [InlineData("Shop/Program.cs", false)]
    [InlineData("Directory.Build.props", false)]
    [InlineData(".build/common.props", false)]
    [InlineData("Neighbor/Linked.cs", false)]
    [InlineData(".git/index", true)]
    public void A_file_anywhere_in_the_repository_invalidates_the_result(string path, bool isHit) =>
        Assert.Equal(isHit, IsHitAfter(() => _repository.AddFile(path, "changed")));

    [Fact]
    public void A_renamed_or_removed_file_invalidates_the_result()
    {
        Assert.False(IsHitAfter(() => File.Move(_repository["Shop/Program.cs"], _repository["Shop/Main.cs"])));
        Assert.False(IsHitAfter(() => File.Delete(_repository["Shop/Main.cs"])));
    }

    [Fact]
    public void Other_options_invalidate_the_result()
    {
        Assert.False(IsHitAfter(() => _options = _options with { Exclude = ["**/samples/**"] }));
        Assert.False(IsHitAfter(() => _options = _options with { TargetPath = "Shop.csproj" }));
        Assert.False(IsHitAfter(() => _options = _options with { FolderPath = null }));
    }

    [Theory]
    [InlineData("Shop/Plugins", false)]
    [InlineData("../packages/acme/1.0.0", false)]
    [InlineData("../restored/acme/1.0.0", false)]
    [InlineData("../unrelated/acme/1.0.0", true)]
    public void A_new_folder_or_restored_package_invalidates_the_result(string folder, bool isHit) =>
        Assert.Equal(isHit, IsHitAfter(() => Directory.CreateDirectory(_repository[folder])));

    [Theory]
    [InlineData("spof/Acme.spof.catalog.json", false)]
    [InlineData("spof/README.md", true)]
    public void A_changed_catalog_of_a_package_invalidates_the_result(string file, bool isHit)
    {
        var path = "../restored/acme/1.0.0/" + file;
        _repository.AddFile(path, "{}");

        Assert.Equal(isHit, IsHitAfter(() => _repository.AddFile(path, """{ "libraries": [] }""")));
    }

    [Fact]
    public void A_cache_inside_the_repository_is_not_an_input()
    {
        _options = _options with { CacheFolder = _repository["cache"] };

        Assert.True(IsHitAfter(() => _repository.AddFile("cache/other.json", "{}")));
    }

    [Fact]
    public void A_folder_link_with_another_target_invalidates_the_result()
    {
        _repository.AddFile("first/a.txt", "").AddFile("second/a.txt", "");
        var link = SymbolicLinks.CreateToFolder(_repository["Shop/Linked"], "../first");

        Assert.False(IsHitAfter(() => ChangeTarget(link, "../second")));
    }

    [Fact]
    public void A_link_out_of_the_root_counts_by_the_name_of_its_target_and_not_its_content()
    {
        _repository.AddFileOutsideRoot("a.json", "{}").AddFileOutsideRoot("b.json", "{}");
        var link = SymbolicLinks.CreateToFile(_repository["Shop/linked.json"], Path.Join(_repository.Outside, "a.json"));

        Assert.True(IsHitAfter(() => _repository.AddFileOutsideRoot("a.json", """{ "changed": true }""")));
        Assert.False(IsHitAfter(() => ChangeTarget(link, Path.Join(_repository.Outside, "b.json"))));
    }

    private static void ChangeTarget(FileSystemInfo link, string target)
    {
        link.Delete();
        link.CreateAsSymbolicLink(target);
    }

    private bool IsHitAfter(Action change)
    {
        var token = TestContext.Current.CancellationToken;
        var cache = new ScanResultCache(_options, "scan");
        cache.Find(token);
        cache.Store("result"u8, token);
        Assert.NotNull(cache.Find(token));

        change();
        return new ScanResultCache(_options, "scan").Find(token) is not null;
    }
}
