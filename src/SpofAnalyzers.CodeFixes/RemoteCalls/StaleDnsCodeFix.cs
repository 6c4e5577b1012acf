using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF3006 with a handler that recycles connections every two minutes, which resolves DNS again.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(StaleDnsCodeFix))]
public sealed class StaleDnsCodeFix() : SpofCodeFix(RuleIds.StaleDns)
{
    private protected override ValueTask<CodeEdit?[]> CreateEditsAsync(FixContext context) => new([CreateEdit(context)]);

    private static CodeEdit? CreateEdit(FixContext context)
    {
        if (
            context.Node is not BaseObjectCreationExpressionSyntax client
            || !FixContext.TargetsDotNet(context.Document.Project, 5)
        )
        {
            return null;
        }

        var lifetime = $"{context.FormatType("System.TimeSpan", client)}.FromMinutes(2)";
        var handler =
            $"new {context.FormatType("System.Net.Http.SocketsHttpHandler", client)} {{ PooledConnectionLifetime = {lifetime} }}";

        // The user has to migrate the settings of a handler that has any.
        var defaultHandlers = client
            .DescendantNodes()
            .OfType<ObjectCreationExpressionSyntax>()
            .Where(creation => creation.Initializer is null && context.GetTypeOf(creation)?.Name == "HttpClientHandler");
        IReadOnlyList<SourceChange> changes = client.ArgumentList is { Arguments.Count: > 0 }
            ? [.. defaultHandlers.Select(creation => TextEdits.Replace(creation, handler))]
            : [TextEdits.AddArgument(client, handler)];
        return new("Recycle connections every two minutes to pick up DNS changes", changes)
        {
            UnsafeReason =
                context.Model.Compilation.Options.OutputKind == OutputKind.DynamicallyLinkedLibrary
                    ? "The handler throws if this library also runs in a browser."
                    : null,
        };
    }
}
