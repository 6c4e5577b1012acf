using System.Security.Cryptography;

namespace Spof.Tool.Tests.Fleets;

/// <summary>
/// A real Slurm with the nodes n1 and n2, one core each. Every daemon has its own processes and mounts, as on a machine of its own: all that it has started dies with it, and
/// a node has its own small disk for temporary files.
/// </summary>
internal sealed class SlurmCluster : IDisposable
{
    private static readonly string[] Machine = ["unshare", "--pid", "--fork", "--mount-proc"];

    private readonly TemporaryFolder _folder = new();
    private readonly Dictionary<string, Daemon> _daemons = [];

    /// <summary>What a client needs to find it, and a job to find the disk of its node.</summary>
    public (string Name, string Value)[] Variables => [("SLURM_CONF", _folder["slurm.conf"]), ("TMPDIR", _folder["disk"])];

    /// <summary>Skips the test where it cannot run.</summary>
    public async Task StartAsync()
    {
        Programs.Require("slurmctld", "slurmd", "sbatch", "munged", "setpriv");
        Directory.CreateDirectory(_folder["disk"]);
        Assert.SkipUnless(
            (await Programs.RunAsync(_folder.Root, [.. Machine, "mount", "-t", "tmpfs", "disk", "disk"])).Code == 0,
            "The nodes of Slurm need root, with the right to make namespaces and to mount."
        );

        // Short waits: as it comes, Slurm gives a silent node five minutes, and holds a job that it has requeued for two more.
        var ports = Daemon.FreePorts(3);
        _folder
            .With("munge.key", RandomNumberGenerator.GetHexString(64))
            .With(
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
        await UntilAsync(() => Task.FromResult(File.Exists(_folder["munge.socket"])));
        Start("slurmctld", "slurmctld", "-D");
        foreach (var node in new[] { "n1", "n2" })
        {
            // Its jobs are root, but may not read what nobody may.
            Start(
                node,
                "sh",
                "-c",
                $"mount -t tmpfs -o size=8m disk \"$TMPDIR\" && exec setpriv --bounding-set=-dac_override,-dac_read_search slurmd -D -N {node}"
            );
        }

        await UntilAsync(async () => await AskAsync("sinfo", "--states=idle", "--format=%D") == "2");

        void Start(string name, params string[] command) =>
            _daemons[name] = new(_folder[name + ".log"], command, [.. Variables.Select(v => $"{v.Name}={v.Value}"), .. Machine]);
    }

    /// <summary>Without warning, and without telling the controller.</summary>
    public void Kill(string node) => _daemons[node].Kill();

    public string DiskOf(string node) => $"/proc/{_daemons[node].Id}/root{_folder["disk"]}";

    public Task UntilAsync(Func<Task<bool>> isReached) => Daemon.UntilAsync(isReached, _folder.Root);

    /// <summary>Waits until no job is left to run.</summary>
    /// <returns>How those of this name have ended, the oldest first.</returns>
    public async Task<string[]> EndsOfAsync(string job)
    {
        await UntilAsync(async () => await AskAsync("squeue", "--states=pending,running,completing") == "");
        return (await AskAsync("squeue", "--states=all", "--name=" + job, "--sort=i", "--format=%T"))!.Split('\n');
    }

    public void Dispose()
    {
        foreach (var daemon in _daemons.Values)
        {
            daemon.Dispose();
        }

        _folder.Dispose();
    }

    /// <summary>Null where the controller does not answer.</summary>
    private async Task<string?> AskAsync(params string[] command) =>
        await Programs.RunAsync(_folder.Root, [.. command, "--noheader"], Variables) is (0, var answer, _) ? answer.Trim() : null;
}
