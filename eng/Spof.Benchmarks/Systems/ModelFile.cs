using Spof.Analysis.CutSets;
using Spof.Model;
using Spof.Model.Json;

namespace Spof.Benchmarks.Systems;

/// <summary>Writes a model file and solves it into a result file, as a standalone program would.</summary>
internal static class ModelFile
{
    public static void Write(string path, SystemModel system)
    {
        using var stream = File.Create(path);
        SpofJson.Write(stream, new Assessment { System = system });
    }

    /// <summary>Reads <c>spof.json</c>, finds the cut sets of order 1 and 2 of every entry point, and writes a line for each.</summary>
    public static void Solve(string path, string answers)
    {
        SystemModel system;
        using (var stream = File.OpenRead(path))
        {
            system = SpofJson.Read(stream).System;
        }

        var solved = new BenchmarkSystemSolver(system, maxOrder: 2);
        var events = solved.Events;
        var families = solved.Solve();
        using var output = new StreamWriter(answers);
        for (var e = 0; e < families.Length; e++)
        {
            output.WriteLine(system.Targets[0].EntryPoints[e].Name);
            foreach (var single in families[e].Singles)
            {
                output.Write("  ");
                output.WriteLine(events[single].NodeId);
            }

            foreach (var pair in families[e].Pairs)
            {
                output.Write("  ");
                output.Write(events[CutSetFamily.GetFirstEvent(pair)].NodeId);
                output.Write(' ');
                output.WriteLine(events[CutSetFamily.GetSecondEvent(pair)].NodeId);
            }
        }
    }
}
