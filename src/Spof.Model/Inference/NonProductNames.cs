namespace Spof.Model;

/// <summary>Lists the words that suggest that something does not serve users in production.</summary>
internal static class NonProductNames
{
    /// <summary>Words in the name of a program for developers.</summary>
    public static readonly string[] ToolWords =
    [
        "benchmark",
        "benchmarks",
        "cli",
        "demo",
        "dev",
        "example",
        "examples",
        "generator",
        "local",
        "migrate",
        "migration",
        "migrations",
        "migrator",
        "playground",
        "poc",
        "sample",
        "samples",
        "sandbox",
        "seed",
        "seeder",
        "seeding",
        "test",
        "tester",
        "testing",
        "tests",
        "tool",
        "tools",
        "utilities",
        "utility",
        "utils",
    ];

    /// <summary>Words in the name of a program or workload that replaces a real one in tests.</summary>
    public static readonly string[] TestDoubleWords =
    [
        "mock",
        "mocks",
        "stub",
        "stubs",
        "fake",
        "fakes",
        "emulator",
        "simulator",
        "wiremock",
        "harness",
    ];

    /// <summary>Words in the name of a program that shows the health of others.</summary>
    public static readonly string[] HealthDashboardNameWords = ["status", "health", "watchdog", "monitor"];

    /// <summary>Words in the name of a variant of a deployment for tests.</summary>
    public static readonly string[] TestVariantWords = ["test", "tests", "e2e", "ci", "dummy"];

    /// <summary>Words in the name of a cloud template for tests.</summary>
    public static readonly string[] TestRigWords =
    [
        "mock",
        "mocks",
        "wiremock",
        "stub",
        "stubs",
        "fake",
        "fakes",
        "emulator",
        "emulators",
        "loadtest",
        "load-test",
        "load-testing",
        "perftest",
        "perf-test",
        "performance-test",
        "test-harness",
    ];

    /// <summary>Words in the name of a script that deploys to a test cluster.</summary>
    public static readonly string[] TestScriptWords = ["e2e", "lint", "smoke", "kind", "minikube"];

    /// <summary>Words in the name of a folder that is no longer deployed.</summary>
    public static readonly string[] RetiredWords =
    [
        "old",
        "deprecated",
        "obsolete",
        "unused",
        "archived",
        "retired",
        "attic",
        "bak",
    ];
}
