namespace Spof.Manifests.Proxies.HAProxy;

/// <summary>
/// What a listener passes where. Its rules are asked in order, so each part of the requests that some rule tells apart (by host, by the
/// beginning of the path) is held against all of them.
/// </summary>
internal sealed class HAProxyRouting
{
    /// <summary>Hosts and paths that are told apart, and pairs of them.</summary>
    private const int MaxValues = 1_000;

    private readonly HAProxySection _section;
    private readonly IReadOnlyDictionary<string, HAProxySection> _backends;
    private readonly RouteCollector _collector;
    private readonly List<(string Backend, HAProxyCondition Condition, Answer Answer)> _rules;
    private readonly Answer? _default;

    /// <param name="section">The frontend or listen section.</param>
    /// <param name="backends">Backends by name.</param>
    /// <param name="collector">Receives the routes.</param>
    public HAProxyRouting(HAProxySection section, IReadOnlyDictionary<string, HAProxySection> backends, RouteCollector collector)
    {
        (_section, _backends, _collector) = (section, backends, collector);
        _rules = section.Uses.ConvertAll(u =>
            (u.Backend, new HAProxyCondition(u.Condition, section.AccessLists), AnswerOf(u.Backend, u.At, "use_backend"))
        );
        _default =
            section.Servers.Count > 0 || section.UnknownReason is not null
                ? new Answer(section, section.At, $"{section.Kind} {section.Name}")
            : section.DefaultBackend is { } name ? AnswerOf(name, section.DefaultBackendAt!, "default_backend")
            : null;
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
    /// All that may answer. Who is asked only while another backend is away is its backup, whether the rule says so of the one or of the other:
    /// "sorry if app is down" and "app if it is up", with sorry for the rest.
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
        return new Answer(
            _backends.TryGetValue(name, out var backend)
                ? backend
                : new HAProxySection("backend", name, at)
                {
                    UnknownReason = name.Contains("%[", StringComparison.Ordinal)
                        ? "the backend is selected per request"
                        : $"there is no backend '{name}' in the file",
                },
            at,
            text
        );
    }

    /// <summary>What answers when a rule applies; two are equal when they are the same rule.</summary>
    private sealed class Answer(HAProxySection backend, SourcePosition at, string text)
    {
        public HAProxySection Backend { get; } = backend;

        public SourcePosition At { get; } = at;

        public string Text { get; } = text;
    }
}
