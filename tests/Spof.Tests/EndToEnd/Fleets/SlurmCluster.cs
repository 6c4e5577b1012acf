using System.Security.Cryptography;
using Spof.Tool.Tests;

namespace Spof.EndToEnd.Tests.Fleets;

/// <summary>
/// Runs a real Slurm cluster with the single-core nodes n1 and n2. Each daemon has its own process and mount namespaces, as on a
/// separate machine: its child processes exit with it, and each node has its own small disk for temporary files.
/// </summary>
internal sealed class SlurmCluster : IDisposable
{
    private static readonly string[] Machine = ["unshare", "--pid", "--fork", "--mount-proc"];

    private readonly TemporaryFolder _folder = new();
    private readonly Dictionary<string, Daemon> _daemons = [];

    /// <summary>The environment variables that let a client find the cluster and a job find the disk of its node.</summary>
    public (string Name, string Value)[] Variables => [("SLURM_CONF", _folder["slurm.conf"]), ("TMPDIR", _folder["disk"])];

    /// <summary>Starts the cluster. Skips the test if the cluster cannot run.</summary>
    public async Task StartAsync()
    {
        ExternalPrograms.Require("slurmctld", "slurmd", "sbatch", "munged", "setpriv");
        Directory.CreateDirectory(_folder["disk"]);
        Assert.SkipUnless(
            (await ExternalPrograms.RunAsync(_folder.Root, [.. Machine, "mount", "-t", "tmpfs", "disk", "disk"])).Code == 0,
            "Run it as root, with the right to create namespaces and to mount."
        );

        // Shortens the timeouts. By default, Slurm waits five minutes for an unresponsive node and holds a requeued job for two
        // more.
        var ports = Daemon.GetFreePorts(3);
        _folder
            .WithFile("munge.key", RandomNumberGenerator.GetHexString(64))
            .WithFile(
                "slurm.conf",
                $"""
                ClusterName=spof
                SlurmctldHost=localhost
                SlurmctldPort={ports[0]}
                SlurmUser=root
                AuthInfo=socket={_folder["munge.socket"]},cred_expire=10
                StateSaveLocation={_folder["state"]}
                SlurmdSpoolDir={_folder["%n"]}
                SlurmctldPidFile={_folder["slurmctld.pid"]}
                SlurmdPidFile={_folder["%n.pid"]}
                ProctrackType=proctrack/linuxproc
                SelectType=select/cons_tres
                SlurmdParameters=config_overrides
                SlurmdTimeout=15
                SchedulerParameters=batch_sched_delay=0,sched_interval=1
                NodeName=n1 NodeHostname=localhost Port={ports[1]} CPUs=1 RealMemory=8192
                NodeName=n2 NodeHostname=localhost Port={ports[2]} CPUs=1 RealMemory=8192
                PartitionName=all Nodes=n1,n2 Default=YES

                """
            );
        Start(
            "munged",
            "munged",
            "--foreground",
            "--force",
            "--socket",
            _folder["munge.socket"],
            "--key-file",
            _folder["munge.key"],
            "--pid-file",
            _folder["munge.pid"],
            "--seed-file",
            _folder["munge.seed"]
        );
        await WaitUntilAsync(() => Task.FromResult(File.Exists(_folder["munge.socket"])));
        Start("slurmctld", "slurmctld", "-D");
        foreach (var node in new[] { "n1", "n2" })
        {
            // Jobs run as root, but must not be able to read files that have no read permission.
            Start(
                node,
                "sh",
                "-c",
                $"mount -t tmpfs -o size=8m disk \"$TMPDIR\" && exec setpriv --bounding-set=-dac_override,-dac_read_search slurmd -D -N {node}"
            );
        }

        await WaitUntilAsync(async () => await QueryAsync("sinfo", "--states=idle", "--format=%D") == "2");

        void Start(string name, params string[] command) =>
            _daemons[name] = new(_folder[name + ".log"], command, [.. Variables.Select(v => $"{v.Name}={v.Value}"), .. Machine]);
    }

    /// <summary>Kills a node abruptly, without notifying the controller.</summary>
    public void Kill(string node) => _daemons[node].Kill();

    public string GetDiskPath(string node) => $"/proc/{_daemons[node].Id}/root{_folder["disk"]}";

    public Task WaitUntilAsync(Func<Task<bool>> isReached) => Daemon.WaitUntilAsync(isReached, _folder.Root);

    /// <summary>Waits until all jobs have finished.</summary>
    /// <returns>The final states of the jobs with this name, oldest first.</returns>
    public async Task<string[]> WaitForJobStatesAsync(string job)
    {
        await WaitUntilAsync(async () => await QueryAsync("squeue", "--states=pending,running,completing") == "");
        return (await QueryAsync("squeue", "--states=all", "--name=" + job, "--sort=i", "--format=%T"))!.Split('\n');
    }

    public void Dispose()
    {
        foreach (var daemon in _daemons.Values)
        {
            daemon.Dispose();
        }

        _folder.Dispose();
    }

    /// <summary>Returns null if the controller does not respond.</summary>
    private async Task<string?> QueryAsync(params string[] command) =>
        await ExternalPrograms.RunAsync(_folder.Root, [.. command, "--noheader"], Variables) is (0, var answer, _)
            ? answer.Trim()
            : null;
}
