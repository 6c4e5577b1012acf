using System.CommandLine;
using System.Text;
using Spof.Analysis.FaultTrees;
using Spof.Analysis.FaultTrees.OpenPsa;

namespace Spof.Tool.Commands;

/// <summary>Defines <c>spof faulttree</c>, which solves a fault tree in the Open-PSA format.</summary>
internal static class FaultTreeCommand
{
    public static Command Create(TextWriter stdout)
    {
        var files = new Argument<string[]>("file")
        {
            Description = "The Open-PSA files that form one model.",
            Arity = ArgumentArity.OneOrMore,
        };
        var order = new Option<int?>("--order")
        {
            Description = "The maximum number of events in a minimal cut set. Default: no limit.",
        };
        var top = new Option<string?>("--top")
        {
            Description = "The gate to analyze. Default: the only gate that no other gate uses.",
        };
        var limit = new Option<int>("--limit")
        {
            Description = "The number of cut sets and events to list.",
            DefaultValueFactory = _ => 20,
        };
        var noProbability = new Option<bool>("--no-probability")
        {
            Description = "Skip the probability and the importance measures.",
        };
        var noCutSets = new Option<bool>("--no-cut-sets") { Description = "Skip the minimal cut sets." };
        var format = new FormatOptions();
        var timeLimit = TimeLimitOption.Create();
        order.RequireAtLeast(1);
        limit.RequireAtLeast(0);
        var command = new Command("faulttree", "Compute the minimal cut sets and probability of an Open-PSA fault tree")
        {
            files,
            order,
            top,
            limit,
            noProbability,
            noCutSets,
            timeLimit,
        };
        Array.ForEach(format.All, command.Options.Add);
        command.SetActionWithTimeout(timeLimit, stdout, (parsed, stdout, cancellationToken) =>
        {
            var tree = ReadFaultTree(parsed.GetValue(files)!, parsed.GetValue(top));
            var options = new FaultTreeOptions
            {
                MaxOrder = parsed.GetValue(order),
                ShouldComputeProbability = !parsed.GetValue(noProbability),
                ShouldFindCutSets = !parsed.GetValue(noCutSets),
            };
            var solution = FaultTreeSolution.Solve(tree, options, cancellationToken);
            if (format.IsJson(parsed))
            {
                using var json = new MemoryStream();
                FaultTreeJson.Write(json, solution, options.MaxOrder, parsed.GetValue(limit));
                stdout.WriteLine(Encoding.UTF8.GetString(json.GetBuffer(), 0, (int)json.Length));
            }
            else
            {
                new FaultTreeReport(stdout, solution, options.MaxOrder, parsed.GetValue(limit)).Write();
            }

            // A missing probability is not an incomplete result if the model itself lacks the probability of an event.
            var areCutSetsComplete = solution.CutSets is not null || !options.ShouldFindCutSets;
            var isProbabilityComplete =
                solution.Probability is not null
                || !options.ShouldComputeProbability
                || tree.Events.Any(e => e.Probability is null);
            var isComplete = areCutSetsComplete && isProbabilityComplete;
            return Task.FromResult((int)(isComplete ? ExitCode.Passed : ExitCode.Incomplete));
        });
        return command;
    }

    private static FaultTree ReadFaultTree(string[] files, string? top)
    {
        var streams = new List<Stream>();
        try
        {
            foreach (var file in files)
            {
                streams.Add(File.OpenRead(CommandLinePath.Validate(file)));
            }

            return FaultTree.Compile(OpenPsaReader.Read(streams), top);
        }
        catch (FaultTreeException problem)
        {
            var (source, line) = (files[problem.Location.InputIndex], problem.Location.Line);
            if (line > 0)
            {
                throw new UserError($"{source}:{line}: {problem.Message}");
            }

            var filePrefix = files.Length == 1 ? source + ": " : "";
            throw new UserError($"{filePrefix}{problem.Message}");
        }
        finally
        {
            streams.ForEach(s => s.Dispose());
        }
    }
}
