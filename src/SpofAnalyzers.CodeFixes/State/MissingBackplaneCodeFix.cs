using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF4005 by sending the messages of hubs through the Redis server that the program already uses.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(MissingBackplaneCodeFix))]
public sealed class MissingBackplaneCodeFix() : SpofCodeFix(RuleIds.MissingBackplane)
{
    private protected override ValueTask<CodeEdit?[]> CreateEditsAsync(FixContext context) => new([CreateEdit(context)]);

    private static CodeEdit? CreateEdit(FixContext context)
    {
        if (
            $"{context.Node}" != "AddSignalR"
            || context.Node.FirstAncestorOrSelf<InvocationExpressionSyntax>() is not { } call
            || ExistingConnections.FormatRedis(call, context) is not { } connection
        )
        {
            return null;
        }

        var helpers = new HelperWriter(context);
        helpers.Reference(Package.RedisBackplane, call);
        return helpers.Complete(
            new("Send the messages of hubs through Redis", [TextEdits.AppendCall(call, $"AddStackExchangeRedis({connection}!)")])
            {
                UnsafeReason =
                    "The hubs then require Redis. If several environments share that server, give each a 'channelPrefix' in its connection string.",
            }
        );
    }
}
