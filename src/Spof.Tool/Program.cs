using Spof.Tool;
using Spof.Tool.Fleets;
using Spof.Tool.Output;
using Spof.Tool.Scanning;

StandardStreams.Configure();
CurrentProcess.MonitoredInstance = new();
return args is [CommandProcess.Directive]
    ? await CommandProcess.ServeAsync(Console.In, Console.Error)
    : await CommandLine.RunAsync(args, Console.Out, Console.Error);
