using System.CommandLine;
using Spof.Analysis.FaultTrees;
using Spof.Analysis.FaultTrees.OpenPsa;

namespace Spof.Benchmarks;

/// <summary>Solves an Open-PSA model. <see cref="FaultTreeBenchmark"/> measures this command in a separate process.</summary>
internal static class SolveCommand
{
    public const string Name = "solve";

    public static Command Create()
    {
        var files = new Argument<string[]>("file") { Arity = ArgumentArity.OneOrMore };
        var order = new Option<int?>("--order");
        var noProbability = new Option<bool>("--no-probability");
        var noCutSets = new Option<bool>("--no-cut-sets");
        var command = new Command(Name, "Solves one Open-PSA fault tree.") { files, order, noProbability, noCutSets };
        command.SetAction(parsed =>
        {
            var model = OpenPsaReader.Read([
                .. parsed.GetValue(files)!.Select(file => new MemoryStream(File.ReadAllBytes(file))),
            ]);
            var options = new FaultTreeOptions
            {
                MaxOrder = parsed.GetValue(order),
                ShouldComputeProbability = !parsed.GetValue(noProbability),
                ShouldFindCutSets = !parsed.GetValue(noCutSets),
            };
            var solution = FaultTreeSolution.Solve(FaultTreeCompiler.Compile(model, null), options, CancellationToken.None);
            Console.WriteLine($"cut sets: {solution.CutSets?.TotalCount}, probability: {solution.Probability}");
            var lacksCutSets = options.ShouldFindCutSets && solution.CutSets is null;
            var lacksProbability = options.ShouldComputeProbability && solution.Probability is null;
            return lacksCutSets || lacksProbability ? 1 : 0;
        });
        return command;
    }
}
