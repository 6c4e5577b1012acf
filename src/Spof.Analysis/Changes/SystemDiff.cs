namespace Spof.Analysis.Changes;

/// <summary>Matches the components and unresolved addresses of a result with those of a baseline.</summary>
internal sealed class SystemDiff
{
    private readonly HashSet<string> _commonTargetIds;
    private readonly HashSet<(string TargetId, string Id)> _baselineComponentIds;
    private readonly ILookup<string, ComponentState> _currentByKey;
    private readonly Dictionary<ComponentState, BaselineComponent> _predecessors = new(ReferenceEqualityComparer.Instance);

    public SystemDiff(SystemModel system, Baseline before)
    {
        System = system;
        Baseline = before;
        _baselineComponentIds = [.. before.Components.Select(c => (c.TargetId, c.Id))];
        Targets = [.. system.AnalyzedTargets.Select(t => new TargetState(t))];
        _commonTargetIds = [.. before.Components.Select(c => c.TargetId).Intersect(system.AnalyzedTargets.Select(t => t.Id))];
        _currentByKey = Components
            .SelectMany(c => GetMatchKeys(c.Facts), (component, key) => (component, key))
            .ToLookup(p => p.key, p => p.component, StringComparer.OrdinalIgnoreCase);
        MatchComponents();
        NewUnresolvedAddresses =
        [
            .. Targets
                .SelectMany(t => t.UnresolvedAddresses)
                .ExceptBy(before.Unresolved.SelectMany(GetRequiredAndOptionalForms), a => a.Facts),
        ];
        NewUnreadInput = before.FindNewUnreadInputs(system).FirstOrDefault();

        // An address is not new if it was required in the baseline and is now optional.
        static BaselineAddress[] GetRequiredAndOptionalForms(BaselineAddress address) =>
            [address, address with { IsRequired = false }];
    }

    public SystemModel System { get; }

    public Baseline Baseline { get; }

    /// <summary>The analyzed targets of the result.</summary>
    public ImmutableArray<TargetState> Targets { get; }

    public IEnumerable<ComponentState> Components => Targets.SelectMany(t => t.Components);

    /// <summary>The unresolved addresses that the baseline does not have under the same caller and text.</summary>
    public ImmutableArray<UnresolvedAddressState> NewUnresolvedAddresses { get; }

    /// <summary>
    /// An unread input that the baseline did not have. A component that seems to be missing may be declared there.
    /// </summary>
    public Gap? NewUnreadInput { get; }

    /// <summary>Returns the ID of the component's target if both sides have that target; otherwise, an empty string.</summary>
    public string GetMatchScope(BaselineComponent component) =>
        _commonTargetIds.Contains(component.TargetId) ? component.TargetId : "";

    /// <summary>Returns the current components that may correspond to a baseline component, best match first.</summary>
    public IEnumerable<ComponentState> FindCurrentComponents(BaselineComponent earlier) =>
        GetMatchKeys(earlier)
            .SelectMany(key => _currentByKey[key])
            .Where(c => c.Facts.TargetId == earlier.TargetId || !_baselineComponentIds.Contains((c.Facts.TargetId, c.Facts.Id)));

    /// <summary>Returns the baseline component that corresponds to a current one, or null for a new component.</summary>
    public BaselineComponent? FindBaselineComponent(ComponentState current) => _predecessors.GetValueOrDefault(current);

    /// <summary>
    /// Matches each component with at most one baseline component. If exactly one store of a kind is removed and exactly one is
    /// added, the two are matched.
    /// </summary>
    private void MatchComponents()
    {
        var matches = Baseline
            .Components.Select(earlier => (Earlier: earlier, Current: FindCurrentComponents(earlier).FirstOrDefault()))
            .ToArray();
        // When several baseline components match one current component, the one with the same ID wins.
        var sameIdFirst = matches.Where(m => m.Current is not null).OrderByDescending(m => m.Earlier.Id == m.Current!.Facts.Id);
        foreach (var (earlier, current) in sameIdFirst)
        {
            _predecessors.TryAdd(current!, earlier);
        }

        var removed = matches
            .Where(m => m.Current is null)
            .ToLookup(m => (GetMatchScope(m.Earlier), m.Earlier.Kind), m => m.Earlier);
        var added = Components
            .Where(c => c.Facts.Kind.IsStore() && FindBaselineComponent(c) is null)
            .ToLookup(c => (GetMatchScope(c.Facts), c.Facts.Kind));
        var replacements = added.Where(stores => stores.Count() == 1 && removed[stores.Key].Count() == 1);
        foreach (var replacement in replacements)
        {
            _predecessors.Add(replacement.First(), removed[replacement.Key].First());
        }
    }

    /// <summary>
    /// Returns the keys used to match a component, most specific first. IDs contain namespaces and folders, so a moved
    /// component is matched by name. A renamed component is matched by its Services and projects.
    /// </summary>
    private IEnumerable<string> GetMatchKeys(BaselineComponent component)
    {
        var scope = GetMatchScope(component);
        string[] keys = [.. component.GetIds(), $"{component.Kind} {component.Name}", .. component.Projects];
        var scoped = keys.Select(key => $"{scope} {key}");

        // Cloud resources without an entry point join the targets that use them, and keep their ids.
        return new NodeId(component.Id).IsCloudResource ? scoped.Append(component.Id) : scoped;
    }
}
