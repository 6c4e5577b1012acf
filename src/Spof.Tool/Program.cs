using Spof.Tool;
using Spof.Tool.Scanning;

CurrentProcess.MonitoredInstance = new();
return await CommandLine.RunAsync(args, Console.Out, Console.Error);
