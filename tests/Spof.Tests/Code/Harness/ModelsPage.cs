namespace Spof.Code.Tests.Harness;

/// <summary>The examples in <c>docs/models.md</c>, which the build copies next to the tests.</summary>
internal static class ModelsPage
{
    private static readonly string Text = File.ReadAllText(Checkout.GetPath("docs", "models.md"));

    public static string FlowmillProgram => GetExample("Example: Flowmill", "csharp");

    public static string FlowmillModel => GetExample("Example: Flowmill", "json");

    public static string OperatorModel => GetExample("Kubernetes operators", "json");

    public static string ModuleModel => GetExample("Terraform modules", "json");

    private static string GetExample(string section, string language) =>
        Text.Split($"## {section}\n")[1].Split($"```{language}\n")[1].Split("```")[0];
}
