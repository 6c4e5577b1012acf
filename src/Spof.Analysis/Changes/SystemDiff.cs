namespace Spof.Analysis.Changes;

/// <summary>Matches the components and unresolved addresses of a result with those of a baseline.</summary>
internal sealed class SystemDiff
{
    private readonly HashSet<string> _sharedTargets;
    private readonly HashSet<(string TargetId, string Id)> _earlierIds;
    private readonly ILookup<string, ComponentState> _currentByKey;
    private readonly Dictionary<ComponentState, KnownComponent> _predecessors = new(ReferenceEqualityComparer.Instance);

    public SystemDiff(SystemModel system, Baseline before)
    {
        System = system;
        Before = before;
        _earlierIds = [.. before.Components.Select(c => (c.TargetId, c.Id))];
        Targets = [.. system.JudgedTargets.Select(t => new TargetState(t))];
        _sharedTargets = [.. before.Components.Select(c => c.TargetId).Intersect(system.JudgedTargets.Select(t => t.Id))];
        _currentByKey = Components
            .SelectMany(c => GetKeys(c.Facts), (component, key) => (component, key))
            .ToLookup(p => p.key, p => p.component, StringComparer.OrdinalIgnoreCase);
        MatchComponents();
        NewAddresses =
        [
            .. Targets.SelectMany(t => t.Unresolved).ExceptBy(before.Unresolved.SelectMany(GetCovered), a => a.Facts),
        ];
        NewGap = BaselineBuilder.GetUnreadInputs(system).ExceptBy(before.Unread, g => g.Reason).FirstOrDefault();

        // An address is not new if it was required in the baseline and is now optional.
        static KnownAddress[] GetCovered(KnownAddress address) => [address, address with { IsRequired = false }];
    }

    public SystemModel System { get; }

    public Baseline Before { get; }

    /// <summary>The analyzed targets of the result.</summary>
    public ImmutableArray<TargetState> Targets { get; }

    public IEnumerable<ComponentState> Components => Targets.SelectMany(t => t.Components);

    /// <summary>The unresolved addresses that the baseline does not have under the same caller and text.</summary>
    public ImmutableArray<AddressState> NewAddresses { get; }

    /// <summary>
    /// An unread input that the baseline did not have. A component that seems to be missing may be declared there.
    /// </summary>
    public Gap? NewGap { get; }

    /// <summary>Returns the name at the end of an id, such as "orders" of <c>k8s:shop/Service/orders</c>.</summary>
    public static string GetLastSegment(string id) => id[(id.LastIndexOf('/') + 1)..];

    /// <summary>Returns true for a resource of Terraform, ARM or CloudFormation.</summary>
    public static bool IsCloudResource(KnownComponent component) => component.Id.Split(':')[0] is "tf" or "arm" or "cfn";

    /// <summary>Returns the ID of the component's target if both sides have that target; otherwise, an empty string.</summary>
    public string GetScope(KnownComponent component) => _sharedTargets.Contains(component.TargetId) ? component.TargetId : "";

    /// <summary>Returns the current components that may correspond to a baseline component, best match first.</summary>
    public IEnumerable<ComponentState> FindCurrent(KnownComponent earlier) =>
        GetKeys(earlier)
            .SelectMany(key => _currentByKey[key])
            .Where(c => c.Facts.TargetId == earlier.TargetId || !_earlierIds.Contains((c.Facts.TargetId, c.Facts.Id)));

    /// <summary>Returns the baseline component that corresponds to a current one, or null for a new component.</summary>
    public KnownComponent? FindEarlier(ComponentState current) => _predecessors.GetValueOrDefault(current);

    /// <summary>
    /// Matches each component with at most one baseline component. If exactly one store of a kind is removed and exactly one is
    /// added, the two are matched.
    /// </summary>
    private void MatchComponents()
    {
        var matches = Before
            .Components.Select(earlier => (Earlier: earlier, Current: FindCurrent(earlier).FirstOrDefault()))
            .ToArray();
        foreach (
            var (earlier, current) in matches
                .Where(m => m.Current is not null)
                .OrderByDescending(m => m.Earlier.Id == m.Current!.Facts.Id)
        )
        {
            _predecessors.TryAdd(current!, earlier);
        }

        var removed = matches.Where(m => m.Current is null).ToLookup(m => (GetScope(m.Earlier), m.Earlier.Kind), m => m.Earlier);
        var added = Components
            .Where(c => c.Facts.Kind.IsStore() && FindEarlier(c) is null)
            .ToLookup(c => (GetScope(c.Facts), c.Facts.Kind));
        foreach (var same in added.Where(same => same.Count() == 1 && removed[same.Key].Count() == 1))
        {
            _predecessors.Add(same.First(), removed[same.Key].First());
        }
    }

    /// <summary>
    /// Returns the keys used to match a component, most specific first. IDs contain namespaces and folders, so a moved
    /// component is matched by name. A renamed component is matched by its Services and projects.
    /// </summary>
    private IEnumerable<string> GetKeys(KnownComponent component)
    {
        var scope = GetScope(component);
        string[] keys = [.. component.GetIds(), $"{component.Kind} {component.Name}", .. component.Projects];
        var scoped = keys.Select(key => $"{scope} {key}");

        // Cloud resources without an entry point join the targets that use them, and keep their ids.
        return IsCloudResource(component) ? scoped.Append(component.Id) : scoped;
    }
}
