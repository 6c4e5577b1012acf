using System.Diagnostics;
using System.Globalization;
using System.Xml.Linq;
using Spof.Analysis.Availability;
using Spof.Analysis.FaultTrees;
using Spof.Analysis.FaultTrees.OpenPsa;
using Spof.Analysis.Graphs;
using Spof.Analysis.Tests.Oracle;
using Spof.Model;

namespace Spof.Analysis.Tests.Availability;

/// <summary>Tests that the Open-PSA export of a system has the same unavailability as the system.</summary>
public sealed class OpenPsaExportTests
{
    [Fact]
    public void An_export_that_is_read_back_has_the_same_unavailability()
    {
        var compared = 0;
        for (var seed = 0; seed < 150; seed++)
        {
            var target = RandomSystems.Create(seed);
            var model = OpenPsaReader.Read([new MemoryStream(Export(target))]);
            foreach (
                var estimate in AvailabilityAnalysis
                    .Estimate(new TargetIndex(target), AvailabilityDefaults.Default)
                    .EntryPoints.Where(e => e.Percent is not null)
            )
            {
                var top = FaultTreeCompiler.Compile(
                    model,
                    $"{estimate.EntryPointId}-{estimate.Mode.ToString().ToLowerInvariant()}"
                );
                Assert.Equal(estimate.Percent!.Value, 100 * (1 - FaultTreeSolution.Solve(top).Probability!.Value), 1e-8);
                compared++;
            }
        }

        Assert.True(compared > 300, $"{compared} compared");
    }

    [Fact]
    public void The_reference_solver_computes_the_same_unavailability()
    {
        var folder = Directory.CreateTempSubdirectory("spof-opsa-");
        try
        {
            for (var seed = 0; seed < 12; seed++)
            {
                var target = RandomSystems.Create(seed);
                var file = Path.Combine(folder.FullName, "system.xml");
                File.WriteAllBytes(file, Export(target));
                var found = Solve(file);
                foreach (
                    var estimate in AvailabilityAnalysis
                        .Estimate(new TargetIndex(target), AvailabilityDefaults.Default)
                        .EntryPoints.Where(e => e.Percent < 100)
                )
                {
                    // The reference solver prints six digits.
                    var unavailability = 1 - (estimate.Percent!.Value / 100);
                    Assert.Equal(
                        unavailability,
                        found[$"{estimate.EntryPointId}-{estimate.Mode.ToString().ToLowerInvariant()}"],
                        (unavailability * 1e-5) + 1e-10
                    );
                }
            }
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static byte[] Export(DeploymentTarget target)
    {
        var file = new MemoryStream();
        OpenPsaWriter.Write(SystemFaultTree.FromTarget(target), file);
        return file.ToArray();
    }

    private static Dictionary<string, double> Solve(string file)
    {
        using var scram = Process.Start(
            new ProcessStartInfo(ProgramLocator.Require("scram"), ["--bdd", "--probability", "true", file])
            {
                RedirectStandardOutput = true,
            }
        )!;
        var report = XDocument.Load(scram.StandardOutput.BaseStream);
        scram.WaitForExit();
        return report
            .Descendants("sum-of-products")
            .ToDictionary(
                s => s.Attribute("name")!.Value,
                s => double.Parse(s.Attribute("probability")!.Value, CultureInfo.InvariantCulture)
            );
    }
}
