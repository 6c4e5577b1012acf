namespace Spof.Model;

/// <summary>Recognizes the names of machines and workloads that operators use, and that carry no request of a user.</summary>
public static class OperationsNames
{
    /// <summary>Parts of a name that identify a way for operators or pipelines into the network.</summary>
    private static readonly string[] AccessFragments = ["bastion", "jumpbox", "jumphost", "buildagent", "portforward", "toolbox"];

    private static readonly string[] AccessWords = ["jump", "jumper", "ssh"];

    private static readonly string[] MigratorSuffixes = ["migrator", "migration"];

    /// <summary>Words that identify maintenance at the end of a name. Elsewhere, they can be the subject of a service.</summary>
    private static readonly string[] MaintenanceWords =
    [
        "backup",
        "backups",
        "cleanup",
        "debug",
        "maint",
        "maintenance",
        "migrate",
        "migration",
        "migrations",
        "migrator",
        "restore",
        "seed",
        "seeder",
        "seeding",
    ];

    /// <summary>Returns true for a name such as <c>ssh-jumper</c> or <c>build-agent</c>.</summary>
    public static bool IsAccessPoint(string name) =>
        Array.Exists(AccessFragments, NameTokenizer.ToLowerAlphanumeric(name).Contains)
        || NameTokenizer.SplitIntoWords(name).Any(AccessWords.Contains);

    /// <summary>Returns true for a name such as <c>db-backup</c>, but not for <c>backup-api</c>.</summary>
    public static bool IsMaintenance(string name) =>
        NameTokenizer.SplitIntoWords(name) is [.., var last] && MaintenanceWords.Contains(last);

    /// <summary>Returns true for a lowercase name such as <c>dbmigrator</c> or <c>shopmigrations</c>.</summary>
    public static bool IsMigrator(string name) =>
        Array.Exists(MigratorSuffixes, suffix => name.TrimEnd('s').EndsWith(suffix, StringComparison.Ordinal));
}
