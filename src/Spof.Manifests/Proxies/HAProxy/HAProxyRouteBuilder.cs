namespace Spof.Manifests.Proxies.HAProxy;

/// <summary>
/// Builds the routes of an HAProxy frontend or listen section. Rules are evaluated in order, so each host and path prefix that
/// any rule distinguishes is tested against all rules.
/// </summary>
internal sealed class HAProxyRouteBuilder
{
    /// <summary>The maximum number of distinct hosts and paths, and of host-path pairs, that are evaluated.</summary>
    private const int MaxHostsAndPaths = 1_000;

    private readonly HAProxySection _section;
    private readonly IReadOnlyDictionary<string, HAProxySection> _backends;
    private readonly RouteCollector _collector;
    private readonly List<(string Backend, HAProxyCondition Condition, HAProxyRuleTarget Target)> _rules;
    private readonly HAProxyRuleTarget? _defaultTarget;

    /// <summary>Parses the routing rules of a section.</summary>
    /// <param name="section">The frontend or listen section.</param>
    /// <param name="backends">The backend sections by name.</param>
    /// <param name="collector">The collector that receives the routes.</param>
    public HAProxyRouteBuilder(
        HAProxySection section,
        IReadOnlyDictionary<string, HAProxySection> backends,
        RouteCollector collector
    )
    {
        (_section, _backends, _collector) = (section, backends, collector);
        _rules = section.UseBackendRules.ConvertAll(u =>
            (u.Backend, new HAProxyCondition(u.Condition, section.AccessLists), ResolveTarget(u.Backend, u.At, "use_backend"))
        );
        if (section.Servers.Count > 0 || section.UnknownReason is not null)
        {
            _defaultTarget = new HAProxyRuleTarget(section, section.At, $"{section.Kind} {section.Name}");
        }
        else if (section.DefaultBackend is { } name)
        {
            _defaultTarget = ResolveTarget(name, section.DefaultBackendAt!, "default_backend");
        }
    }

    public void CollectRoutes()
    {
        var ports = _section.Binds.Select(b => b.Port).OfType<int>().Distinct().ToList();
        int? port = ports.Count == 1 ? ports[0] : null;
        if (_rules.Count == 0 && _defaultTarget is null)
        {
            ports.ForEach(listenPort => _collector.AddSelfServedPort(listenPort));
            return;
        }

        var tests = _rules.SelectMany(r => r.Condition.Tests).ToList();
        var hosts = GetTestedValues(tests, HAProxyAclSubject.Host);
        var paths = GetTestedValues(tests, HAProxyAclSubject.Path, HAProxyAclSubject.PathPrefix);
        if (hosts.Count + paths.Count > MaxHostsAndPaths)
        {
            _collector.AddGap(
                new Gap(
                    _section.At,
                    $"haproxy: '{_section.Name}' distinguishes more than {MaxHostsAndPaths} hosts and paths; the rest are not read"
                )
            );
            (hosts, paths) = ([.. hosts.Take(MaxHostsAndPaths / 2)], [.. paths.Take(MaxHostsAndPaths / 2)]);
        }

        var catchAllTargets = FindTargets(host: null, path: null);
        foreach (var path in paths)
        {
            AddRouteIfDifferent(host: null, path, catchAllTargets);
        }

        var pathsPerHost = hosts.Count * paths.Count > MaxHostsAndPaths ? [] : paths;
        foreach (var host in hosts)
        {
            var hostTargets = AddRouteIfDifferent(host, path: null, catchAllTargets);
            foreach (var path in pathsPerHost)
            {
                if (!FindTargets(host, path).SequenceEqual(FindTargets(host: null, path)))
                {
                    AddRouteIfDifferent(host, path, hostTargets);
                }
            }
        }

        AddRouteIfDifferent(host: null, path: null, fallbackTargets: []);

        List<(HAProxyRuleTarget, bool)> AddRouteIfDifferent(
            string? host,
            string? path,
            List<(HAProxyRuleTarget Target, bool IsBackup)> fallbackTargets
        )
        {
            var targets = FindTargets(host, path);
            if (targets.Count > 0 && !targets.SequenceEqual(fallbackTargets))
            {
                AddRoute(port, host, path, targets);
            }

            return targets;
        }
    }

    private static List<string> GetTestedValues(List<HAProxyAclTest> tests, params HAProxyAclSubject[] subjects) =>
        [.. tests.Where(t => subjects.Contains(t.Subject)).SelectMany(t => t.Values).Distinct(StringComparer.Ordinal)];

    /// <summary>
    /// Returns all targets that can serve a host and path. A target that is used only while another backend is down is its
    /// backup, whether the rule reads "use fallback if app is down" or "use app if it is up" with fallback as the default.
    /// </summary>
    private List<(HAProxyRuleTarget Target, bool IsBackup)> FindTargets(string? host, string? path)
    {
        var targets = new List<(HAProxyRuleTarget, bool)>();
        var areRemainingBackups = false;
        foreach (var (backend, condition, target) in _rules)
        {
            if (condition.Evaluate(host, path) is not false and var applies)
            {
                targets.Add(
                    (
                        target,
                        areRemainingBackups || (condition.MonitoredBackend is { } monitoredBackend && monitoredBackend != backend)
                    )
                );
                areRemainingBackups |= condition.MonitoredBackend == backend;
                if (applies is true)
                {
                    return targets;
                }
            }
        }

        return _defaultTarget is null ? targets : [.. targets, (_defaultTarget, areRemainingBackups)];
    }

    private void AddRoute(int? port, string? host, string? path, List<(HAProxyRuleTarget Target, bool IsBackup)> targets)
    {
        var main = targets.FindLast(entry => !entry.IsBackup).Target ?? targets[^1].Target;
        var backends = targets.SelectMany(
            entry => entry.Target.Backend.EffectiveServers,
            (entry, server) => entry.IsBackup ? server with { IsBackup = true } : server
        );
        var unknownReason = targets
            .Select(entry => entry.Target.Backend.UnknownReason)
            .FirstOrDefault(reason => reason is not null);
        _collector.AddRoute(
            port,
            host,
            path,
            backends,
            unknownReason,
            main.At,
            main.Text,
            main.Backend.Settings.ToResilience(),
            isSplit: targets.Count(a => !a.IsBackup) > 1,
            weakness: targets.Count == 1 ? main.Backend.Weakness : null
        );
    }

    private HAProxyRuleTarget ResolveTarget(string name, SourcePosition at, string keyword)
    {
        var text = $"{keyword} {name}";
        if (_backends.TryGetValue(name, out var backend))
        {
            return new HAProxyRuleTarget(backend, at, text);
        }

        var reason = name.Contains("%[", StringComparison.Ordinal)
            ? "the backend is selected per request"
            : $"there is no backend '{name}' in the file";
        return new HAProxyRuleTarget(new HAProxySection("backend", name, at) { UnknownReason = reason }, at, text);
    }

    /// <summary>Represents the backend that a rule selects. Instances are compared by reference, one per rule.</summary>
    private sealed class HAProxyRuleTarget(HAProxySection backend, SourcePosition at, string text)
    {
        public HAProxySection Backend { get; } = backend;

        public SourcePosition At { get; } = at;

        public string Text { get; } = text;
    }
}
