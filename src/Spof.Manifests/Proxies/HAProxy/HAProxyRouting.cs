namespace Spof.Manifests.Proxies.HAProxy;

/// <summary>
/// Builds the routes of an HAProxy frontend or listen section. Rules are evaluated in order, so each host and path prefix that
/// any rule distinguishes is tested against all rules.
/// </summary>
internal sealed class HAProxyRouting
{
    /// <summary>The maximum number of distinct hosts and paths, and of host-path pairs, that are evaluated.</summary>
    private const int MaxValues = 1_000;

    private readonly HAProxySection _section;
    private readonly IReadOnlyDictionary<string, HAProxySection> _backends;
    private readonly RouteCollector _collector;
    private readonly List<(string Backend, HAProxyCondition Condition, Answer Answer)> _rules;
    private readonly Answer? _default;

    /// <param name="section">The frontend or listen section.</param>
    /// <param name="backends">The backend sections by name.</param>
    /// <param name="collector">The collector that receives the routes.</param>
    public HAProxyRouting(HAProxySection section, IReadOnlyDictionary<string, HAProxySection> backends, RouteCollector collector)
    {
        (_section, _backends, _collector) = (section, backends, collector);
        _rules = section.Uses.ConvertAll(u =>
            (u.Backend, new HAProxyCondition(u.Condition, section.AccessLists), AnswerOf(u.Backend, u.At, "use_backend"))
        );
        if (section.Servers.Count > 0 || section.UnknownReason is not null)
        {
            _default = new Answer(section, section.At, $"{section.Kind} {section.Name}");
        }
        else if (section.DefaultBackend is { } name)
        {
            _default = AnswerOf(name, section.DefaultBackendAt!, "default_backend");
        }
    }

    public void Collect()
    {
        var ports = _section.Binds.Select(b => b.Port).OfType<int>().Distinct().ToList();
        int? port = ports.Count == 1 ? ports[0] : null;
        if (_rules.Count == 0 && _default is null)
        {
            ports.ForEach(own => _collector.AddOwnPort(own));
            return;
        }

        var tests = _rules.SelectMany(r => r.Condition.Tests).ToList();
        var hosts = Values(tests, TestSubject.Host);
        var paths = Values(tests, TestSubject.Path, TestSubject.PathStart);
        if (hosts.Count + paths.Count > MaxValues)
        {
            _collector.AddGap(
                new Gap(
                    _section.At,
                    $"haproxy: '{_section.Name}' distinguishes more than {MaxValues} hosts and paths; the rest are not read"
                )
            );
            (hosts, paths) = ([.. hosts.Take(MaxValues / 2)], [.. paths.Take(MaxValues / 2)]);
        }

        var rest = AnswersTo(null, null);
        foreach (var path in paths)
        {
            Add(null, path, rest);
        }

        foreach (var host in hosts)
        {
            var ofHost = Add(host, null, rest);
            foreach (var path in hosts.Count * paths.Count > MaxValues ? [] : paths)
            {
                if (!AnswersTo(host, path).SequenceEqual(AnswersTo(null, path)))
                {
                    Add(host, path, ofHost);
                }
            }
        }

        Add(null, null, []);

        List<(Answer, bool)> Add(string? host, string? path, List<(Answer Answer, bool IsBackup)> otherwise)
        {
            var answers = AnswersTo(host, path);
            if (answers.Count > 0 && !answers.SequenceEqual(otherwise))
            {
                AddRoute(port, host, path, answers);
            }

            return answers;
        }
    }

    private static List<string> Values(List<HAProxyTest> tests, params TestSubject[] subjects) =>
        [.. tests.Where(t => subjects.Contains(t.Subject)).SelectMany(t => t.Values).Distinct(StringComparer.Ordinal)];

    /// <summary>
    /// Returns all targets that can serve a host and path. A target that is used only while another backend is down is its
    /// backup, whether the rule reads "use fallback if app is down" or "use app if it is up" with fallback as the default.
    /// </summary>
    private List<(Answer Answer, bool IsBackup)> AnswersTo(string? host, string? path)
    {
        var answers = new List<(Answer, bool)>();
        var isRestBackup = false;
        foreach (var (backend, condition, answer) in _rules)
        {
            if (condition.Applies(host, path) is not false and var applies)
            {
                answers.Add((answer, isRestBackup || (condition.Watches is { } watched && watched != backend)));
                isRestBackup |= condition.Watches == backend;
                if (applies is true)
                {
                    return answers;
                }
            }
        }

        return _default is null ? answers : [.. answers, (_default, isRestBackup)];
    }

    private void AddRoute(int? port, string? host, string? path, List<(Answer Answer, bool IsBackup)> answers)
    {
        var main = answers.FindLast(a => !a.IsBackup).Answer ?? answers[^1].Answer;
        var backends = answers.SelectMany(
            a => a.Answer.Backend.AskedServers,
            (a, server) => a.IsBackup ? server with { IsBackup = true } : server
        );
        _collector.AddRoute(
            port,
            host,
            path,
            backends,
            answers.Select(a => a.Answer.Backend.UnknownReason).FirstOrDefault(r => r is not null),
            main.At,
            main.Text,
            main.Backend.Limits.ToClient(),
            isSplit: answers.Count(a => !a.IsBackup) > 1,
            weakness: answers.Count == 1 ? main.Backend.Weakness : null
        );
    }

    private Answer AnswerOf(string name, SourcePosition at, string keyword)
    {
        var text = $"{keyword} {name}";
        if (_backends.TryGetValue(name, out var backend))
        {
            return new Answer(backend, at, text);
        }

        var reason = name.Contains("%[", StringComparison.Ordinal)
            ? "the backend is selected per request"
            : $"there is no backend '{name}' in the file";
        return new Answer(new HAProxySection("backend", name, at) { UnknownReason = reason }, at, text);
    }

    /// <summary>Represents the backend that a rule selects. Instances are compared by reference, one per rule.</summary>
    private sealed class Answer(HAProxySection backend, SourcePosition at, string text)
    {
        public HAProxySection Backend { get; } = backend;

        public SourcePosition At { get; } = at;

        public string Text { get; } = text;
    }
}
