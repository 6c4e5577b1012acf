using Spof.Tool;
using Spof.Tool.Output;
using Spof.Tool.Scanning;

StandardStreams.Configure();
CurrentProcess.MonitoredInstance = new();
return await CommandLine.RunAsync(args, Console.Out, Console.Error);
