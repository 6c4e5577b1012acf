namespace Spof.Model;

/// <summary>What folders and files call environments.</summary>
public static class EnvironmentNames
{
    private static readonly string[][] Names =
        [["production", "prod", "prd", "live"], ["staging", "stage", "stg"], ["uat", "qa", "test"], ["development", "dev", "local"]];

    /// <summary>How far from production it is, the same for names that mean the same; -1 for what is no environment.</summary>
    public static int RankOf(string name) => Array.FindIndex(Names, n => n.Contains(name, StringComparer.OrdinalIgnoreCase));
}
