using Spof.Libraries;
using Spof.Shared;

namespace Spof.Reporting;

/// <summary>Represents the name that its owner would use for a server, such as <c>PostgreSQL (Main)</c>.</summary>
/// <param name="Product">The product or the kind of server; null if the label alone names it.</param>
/// <param name="Label">Its resource, host or setting; null if that adds nothing to the product.</param>
internal sealed record ServerName(string? Product, string? Label)
{
    /// <summary>The product of a database whose provider is unknown.</summary>
    public const string UnknownDatabase = "SQL database";

    private const int MaxCandidatesLength = 30;

    /// <summary>The words with which templates and settings name a server after its function alone.</summary>
    private static readonly HashSet<string> GeneralWords = new(
        ["account", "accounts", "cache", "database", "db", "default", "deployment", "key", "sql", "storage", "vault"],
        StringComparer.OrdinalIgnoreCase
    );

    /// <summary>Names the server of a row. Returns null if only a class, a placeholder or a developer's host stands for it.</summary>
    public static ServerName? Find(FailureModeRow row, TargetLookup target)
    {
        if (target.FindComponent(row.NodeId) is { } declared)
        {
            return FromComponent(declared, target);
        }

        return target.FindAddress(row) is { } address ? FromAddress(address) : null;
    }

    /// <summary>Returns the setting that has the address of the undeclared server of a row; null if there is none.</summary>
    public static string? FindSetting(FailureModeRow row, TargetLookup target) =>
        row.NodeId is null ? target.FindAddress(row)?.Key : FindSetting(new NodeId(row.NodeId));

    public override string ToString() => Product is null || Label is null ? Product ?? Label! : $"{Product} ({Label})";

    private static string? FindSetting(NodeId id) =>
        id.IsUndeclared && id.Path[(id.Scope!.Length + 1)..] is not "default" and var key ? key : null;

    private static ServerName? FromComponent(Component component, TargetLookup target)
    {
        if (target.FindComponent(component.HostedBy) is { } host)
        {
            return FromComponent(host, target);
        }

        var id = new NodeId(component.Id);
        var isProduct =
            component.Kind.IsStore()
            || component.BackingStore is not null
            || component.Cloud is { } && component.Projects.IsEmpty && component.Kind != ComponentKind.Workload;
        var product = isProduct ? component.Technology : null;
        if (component.CandidateIds is { } candidates)
        {
            var names = string.Join(
                " or ",
                target.Target.Components.Where(store => candidates.Contains(store.Id)).Select(store => store.Name)
            );
            return new(component.Technology, names.Length <= MaxCandidatesLength ? names : $"one of {candidates.Length}");
        }

        if (id.IsUndeclared)
        {
            return FromKey(Server.FindByName(id.Scope!), FindSetting(id), component.Technology);
        }

        return id.IsHost && !IsRealHost(id.Path) ? null : Create(product, component.Name);
    }

    private static ServerName? FromAddress(UnlinkedEndpoint address)
    {
        var server = Server.FindByName(address.Technology ?? "");
        if (address.Key is not null || (address.IsNamedAfterClient && server is not null && !IsWebApi(server)))
        {
            return FromKey(server, address.Key, product: null);
        }

        if (address.IsUnmatchedHost() || address is { IsNamedAfterClient: false, Reason: UnlinkedEndpoint.UnknownHostReason })
        {
            return IsRealHost(address.Text) ? Create(server?.Product, address.Text) : null;
        }

        // Without a model, the client of an SDK has the name of its service.
        var label = server is null ? address.Text : SettingLabel.FromClient(address.Text);
        return address.IsNamedAfterClient && label is not null ? new(Product: null, label) : null;
    }

    private static ServerName? FromKey(Server? server, string? key, string? product)
    {
        var label = key is null ? null : SettingLabel.FromKey(key);
        if (label is not null && SettingLabel.FindIdentityProvider(label) is var (provider, realm))
        {
            return new(provider, realm);
        }

        var kind = server switch
        {
            null => product,
            _ when server == Server.Database => UnknownDatabase,
            _ => IsWebApi(server) ? null : UnlinkedEndpoint.GetProductName(server),
        };
        return label is null ? (kind is null ? null : new(kind, Label: null)) : Create(kind, label);
    }

    /// <summary>Leaves out a label that only repeats the product or its function, as <c>postgres-db</c> does.</summary>
    private static ServerName Create(string? product, string label)
    {
        var isGeneral =
            product is not null
            && NameTokenizer
                .SplitIntoWords(label)
                .TrueForAll(word =>
                    GeneralWords.Contains(word)
                    || word.All(char.IsAsciiDigit)
                    || product.Contains(word, StringComparison.OrdinalIgnoreCase)
                )
            && label.Any(char.IsLetter);
        return new(product, isGeneral ? null : label);
    }

    private static bool IsWebApi(Server server) => server == Server.Http || server == Server.Grpc;

    private static bool IsRealHost(string host) =>
        !SingleHostChecks.IsLocalOrPlaceholder(host) && !HostClassifier.IsDevelopmentHost(host);
}
