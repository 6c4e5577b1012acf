using System;
using System.Collections.Generic;
using System.Diagnostics;
using System.Linq;
using System.Runtime.CompilerServices;
using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Microsoft.Extensions.DependencyInjection;

/// <summary>Compiled into an app host: prints its model as soon as Aspire has built it, and ends the process before anything starts.</summary>
internal sealed class PrintModel : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    [ModuleInitializer]
    internal static void Listen() => DiagnosticListener.AllListeners.Subscribe(new PrintModel());

    public void OnNext(DiagnosticListener listener) => listener.Subscribe(this);

    public void OnNext(KeyValuePair<string, object?> message)
    {
        if (message.Value is not DistributedApplication built)
        {
            return;
        }

        var parts = built
            .Services.GetRequiredService<DistributedApplicationModel>()
            .Resources.Where(r => r is ProjectResource or ContainerResource or ExecutableResource && !r.IsExcludedFromPublish())
            .Where(r => !r.Annotations.OfType<DockerfileBuildAnnotation>().Any(build => !build.HasEntrypoint))
            .ToList();
        foreach (var part in parts)
        {
            Console.WriteLine($"{part.Name} x{part.GetReplicaCount()}");
            var context = new EnvironmentCallbackContext(
                built.Services.GetRequiredService<DistributedApplicationExecutionContext>(),
                part
            );
            part.Annotations.OfType<EnvironmentCallbackAnnotation>()
                .ToList()
                .ForEach(annotation => annotation.Callback(context).Wait());
            foreach (
                var used in context
                    .EnvironmentVariables.Values.SelectMany(NamesIn)
                    .Intersect(parts.Select(p => p.Name))
                    .Except([part.Name])
            )
            {
                Console.WriteLine($"{part.Name} > {used}");
            }
        }

        Environment.Exit(0);
    }

    public void OnCompleted() { }

    public void OnError(Exception error) => throw error;

    private static IEnumerable<string> NamesIn(object value) =>
        value switch
        {
            IResourceWithParent child => NamesIn(child.Parent),
            ProjectResource or ContainerResource or ExecutableResource => [((IResource)value).Name],
            IValueWithReferences composed and not ParameterResource => composed.References.SelectMany(NamesIn),
            _ => [],
        };
}
