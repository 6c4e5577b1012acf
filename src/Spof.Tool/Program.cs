using Spof.Tool;
using Spof.Tool.Scanning;

CurrentProcess.Monitored = new();
return await CommandLine.RunAsync(args, Console.Out, Console.Error);
