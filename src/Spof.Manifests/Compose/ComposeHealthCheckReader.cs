using Spof.Manifests.Containers;
using Spof.Shared;

namespace Spof.Manifests.Compose;

/// <summary>Reads the HTTP request of a service's <c>healthcheck</c>.</summary>
internal static class ComposeHealthCheckReader
{
    /// <summary>Returns null unless the health check is enabled and is one plain request.</summary>
    public static ProbeDeclaration? Read(YamlNode service, ComposeContext context)
    {
        if (service["healthcheck"] is not { } check || check["test"] is not { } test)
        {
            return null;
        }

        if (check["disable"] is { BooleanValue: not false })
        {
            return null;
        }

        // The first item of a list is CMD, CMD-SHELL or NONE.
        var nodes = test.Text is null ? test.Items.Skip(1) : [test];
        var arguments = nodes.Select(context.Expand).ToList();
        if (
            !arguments.TrueForAll(argument => argument.IsKnown)
            || ProbeCommand.Parse(arguments.Select(argument => argument.Text)) is not { IsPlain: true } command
        )
        {
            return null;
        }

        var path = Redaction.RedactPath("/" + command.Path.Trim('/'));
        var isRestarted = ComposeWorkloadFactory.IsSwarmService(service);
        return new(isRestarted, path, ComposeContext.CreateEvidence(test.At, $"healthcheck: {path}")) { HasHeaders = true };
    }
}
