using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF3001 with a handler that only retries, so that the timeouts and exception types stay. It needs no package.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(UnprotectedClientCodeFix))]
public sealed class UnprotectedClientCodeFix() : SpofCodeFix(RuleIds.UnprotectedClient)
{
    private protected override SpofCodeFix Alternative { get; } = new MissingFallbackCodeFix();

    private protected override ValueTask<CodeEdit?> CreateEditAsync(FixContext context) =>
        new(context.GetProperty(FindingKeys.DependencyKind) == "grpc" ? null : new RetryHandlerEditor(context).CreateEdit());
}
