using Spof.Tool.Settings;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Settings;

public sealed class SettingsFileTests : IDisposable
{
    private readonly ShopFixture _shop = new();
    private readonly string _outside = Directory.CreateTempSubdirectory("spof-test-").FullName;

    public void Dispose()
    {
        _shop.Dispose();
        Directory.Delete(_outside, recursive: true);
    }

    [Fact]
    public async Task A_link_out_of_the_root_is_refused()
    {
        await File.WriteAllTextAsync(
            Path.Combine(_outside, "secret.yml"),
            "system: other",
            TestContext.Current.CancellationToken
        );
        SymbolicLinks.CreateToFile(_shop.GetPath("spof.yml"), Path.Combine(_outside, "secret.yml"));
        var (code, text, error) = await _shop.ScanAsync();
        Assert.Equal((2, ""), (code, text));
        Assert.Contains("is a symbolic link to a file outside", error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_folder_that_links_out_of_the_root_is_refused()
    {
        File.WriteAllText(Path.Combine(_outside, "spof.yml"), "system: other");
        SymbolicLinks.CreateToFolder(_shop.GetPath(".config"), _outside);
        Assert.Throws<UserError>(() => SettingsFile.Load(null, _shop.Folder, _shop.Folder));
    }

    [Fact]
    public void A_named_pipe_as_the_settings_file_is_rejected_without_blocking()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Pipes are files on Linux.");
        using (var made = System.Diagnostics.Process.Start("mkfifo", _shop.GetPath("spof.yml")))
        {
            made.WaitForExit();
        }

        var problem = Assert.Throws<UserError>(() => SettingsFile.Load(null, _shop.Folder, _shop.Folder));
        Assert.Contains("spof.yml' cannot be read: The file is not a regular file.", problem.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_link_inside_the_root_is_followed()
    {
        _shop.Write("settings/shop.yml", "system: linked");
        SymbolicLinks.CreateToFile(_shop.GetPath("spof.yml"), _shop.GetPath("settings/shop.yml"));
        Assert.Equal("linked", SettingsFile.Load(null, _shop.Folder, _shop.Folder).SystemName);
    }

    [Fact]
    public void A_root_behind_a_link_does_not_allow_access_outside_it()
    {
        _shop.Write("spof.yml", "system: shop");
        var link = Path.Combine(_outside, "checkout");
        SymbolicLinks.CreateToFolder(link, _shop.Folder);
        Assert.Equal("shop", SettingsFile.Load(null, link, link).SystemName);
    }

    [Theory]
    [InlineData("/", "/srv/shop", true)]
    [InlineData("/srv", "/srv/shop", true)]
    [InlineData("/srv", "/srv", true)]
    [InlineData("/srv", "/srv2/shop", false)]
    public void Folder_containment_compares_whole_path_segments(string folder, string path, bool expected)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows uses another separator.");
        Assert.Equal(expected, Files.ScanRoot.IsSameOrUnder(folder, path));
    }

    [Fact]
    public void An_explicitly_specified_file_outside_the_root_is_read()
    {
        var named = Path.Combine(_outside, "named.yml");
        File.WriteAllText(named, "system: named");
        Assert.Equal("named", SettingsFile.Load(named, _shop.Folder, _shop.Folder).SystemName);
    }
}
