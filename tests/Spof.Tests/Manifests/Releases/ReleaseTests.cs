using Spof.Manifests.Tests.Scanning;
using Spof.Model;

namespace Spof.Manifests.Tests.Releases;

public sealed class ReleaseTests
{
    private const string Dockerfile = """
        FROM mcr.microsoft.com/dotnet/aspnet:10.0 AS admin
        ENTRYPOINT ["dotnet", "Admin.dll"]
        FROM mcr.microsoft.com/dotnet/aspnet:10.0
        ARG NAME=Api
        ENTRYPOINT dotnet ${NAME}.dll
        """;

    private const string WebApps = """
        resource "azurerm_linux_web_app" "a" { name = "harbor-prod-a" }
        resource "azurerm_linux_web_app" "b" { name = "harbor-prod-b" }
        output "front_name" { value = azurerm_linux_web_app.b.name }
        """;

    [Theory]
    [InlineData("run: docker build --push -f build/Dockerfile -t $REGISTRY/shop/front:$TAG .", "shop/front starts Api")]
    [InlineData("run: docker buildx build build --target admin -t front", "front starts Admin")]
    [InlineData("run: az acr build -r acme --image front:1 --build-arg NAME=Admin build", "front starts Admin")]
    [InlineData("run: docker build -t a build && docker tag a acme.io/b:1", "a starts Api|b starts Api")]
    [InlineData("{uses: docker/build-push-action@v6, with: {context: build, tags: 'acme/front:1'}}", "acme/front starts Api")]
    [InlineData("{uses: acme/shared/pack@v1, with: {docker_file: build/Dockerfile, image_name: front}}", "front starts Api")]
    [InlineData("run: docker build -t front $FOLDER", "")]
    [InlineData("{uses: acme/scan@v1, with: {file: report.json, image: front}}", "")]
    public void A_pipeline_names_the_image_that_it_builds(string step, string expected)
    {
        var builds = Read(step, ("build/Dockerfile", Dockerfile)).ImageBuilds.Where(build => build.Image.Length > 0);

        Assert.Equal(expected, string.Join('|', builds.Select(build => $"{build.Image} starts {build.Build.EntryAssembly}")));
    }

    [Fact]
    public void A_GitLab_job_builds_the_image_that_its_variables_name()
    {
        const string Pipeline = """
            variables: { IMAGE: shop/front }
            build:
              script: [cd build, docker build -t $IMAGE .]
            """;
        using var tree = new TempTree(
            (".gitlab-ci.yml", Pipeline),
            ("build/Dockerfile", Dockerfile),
            ("Api/Api.csproj", "<Project />")
        );

        var build = Assert.Single(tree.Read().ImageBuilds, build => build.Image.Length > 0);

        Assert.Equal(("shop/front", "Api"), (build.Image, build.Build.EntryAssembly));
    }

    [Theory]
    [InlineData("-a $ARCH --no-restore -o /out", "back/src/Api/Api.csproj")]
    [InlineData("-c Release --no-restore ../Admin", "back/src/Admin/Admin.csproj")]
    [InlineData("-c Release ../../All.sln", "")]
    public void A_matrix_builds_in_a_subfolder_of_the_Git_context(string arguments, string expected)
    {
        const string Steps = """
            uses: docker/build-push-action@v6
                    with:
                      context: "{{defaultContext}}:${{ matrix.folder }}"
                      file: ./Dockerfile
                      tags: ${{ secrets.USER }}/${{ matrix.app }}:1
                strategy: {matrix: {include: [{app: front, folder: back}]}}
            """;

        var model = Read(
            Steps,
            ("Dockerfile", Dockerfile),
            ("back/Dockerfile", $"FROM sdk\nCOPY . /source\nWORKDIR /source/src/Api\nRUN dotnet publish {arguments}"),
            ("back/src/Api/Api.csproj", "<Project />"),
            ("back/src/Admin/Admin.csproj", "<Project />")
        );

        Assert.Equal(expected, string.Concat(Assert.Single(model.ImageBuilds, b => b.Image == "front").Build.ProjectFiles));
    }

    [Fact]
    public void A_BuildConfig_names_its_image_and_an_image_of_another_language_is_marked()
    {
        const string Template = """
            kind: Template
            parameters: [{name: NAME, value: portal}]
            objects:
              - kind: BuildConfig
                spec: {source: {contextDir: ui}, output: {to: {name: "${NAME}:latest"}}}
            """;

        var builds = Read("run: ls", ("openshift/build.yaml", Template), ("ui/Dockerfile", "FROM node:22")).ImageBuilds;

        Assert.Equal(("portal", false), (builds[0].Image, builds[0].IsDotnet));
    }

    [Theory]
    [InlineData("harbor-prod-a", "Admin.zip", "harbor-prod-a runs Admin/Admin.csproj")]
    [InlineData("harbor-${{ vars.STAGE }}-a", "out/one", "harbor-prod-a runs Api/Api.csproj")]
    [InlineData("harbor-test-a", "drop/two.zip", "harbor-prod-a runs Admin/Admin.csproj")]
    [InlineData("$(terraform output -raw front_name)", "out/one", "harbor-prod-b runs Api/Api.csproj")]
    [InlineData("harbor-prod-$SUFFIX", "out/one", "")]
    [InlineData("other", "out/one", "")]
    public void A_deploy_command_puts_its_package_into_the_app_that_it_names(string app, string package, string expected)
    {
        var steps = $"""
            run: dotnet publish Api -o out/one
                  - run: dotnet publish -c Release Admin/Admin.csproj -o out/two
                  - run: az webapp deploy --name "{app}" --src-path {package}
            """;

        var joins =
            from workload in Assert.Single(Read(steps, ("main.tf", WebApps)).Targets).Workloads
            from project in workload.Containers[0].Build?.ProjectFiles ?? []
            select $"{workload.Name} runs {project}";

        Assert.Equal(expected, string.Join('|', joins));
    }

    private static ManifestModel Read(string steps, params (string Path, string Text)[] files)
    {
        var workflow = (".github/workflows/ci.yml", $"jobs:\n  ci:\n    steps:\n      - {steps}");
        using var tree = new TempTree([
            workflow,
            ("Api/Api.csproj", "<Project />"),
            ("Admin/Admin.csproj", "<Project />"),
            .. files,
        ]);
        return tree.Read();
    }
}
