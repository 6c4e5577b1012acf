namespace SpofAnalyzers.Entries;

/// <summary>
/// Tells which classes stand for a service: those that are registered for it, else all that implement it. What is registered by a search through
/// an assembly is found by what it implements.
/// </summary>
internal sealed class ServiceContainer
{
    private readonly ProgramCode _code;
    private ILookup<string, Registration>? _registrations;
    private HashSet<DeclaredType?>? _decorators;
    private readonly Dictionary<CodeType, Registration[]> _fitting = [];
    private readonly Dictionary<(CodeType Service, int Wrapped), ProvidedSet> _known = [];

    public ServiceContainer(ProgramCode code) => _code = code;

    private ILookup<string, Registration> Registrations => _registrations ?? Register();

    /// <summary>True for a service that some line registers.</summary>
    public bool Knows(CodeType service) => Registrations.Contains(service.Name) && Fitting(service).Length > 0;

    /// <summary>True where some line registers the class, closed over whatever types.</summary>
    public bool KnowsAny(CodeType type) => Registrations[type.Name].Any(r => r.Service!.Declared == type.Declared);

    /// <summary>True for a class that is handed what it wraps, and not what others are.</summary>
    public bool IsDecorator(DeclaredType type) =>
        (_decorators ??= [.. Registrations.SelectMany(r => r).Where(r => r.Wraps).Select(r => r.Made?.Declared)]).Contains(type);

    /// <param name="service">What is asked for; with its key where it has one.</param>
    /// <param name="asker">The class that is handed the service: a decorator gets what it wraps.</param>
    public ProvidedSet Provide(CodeType service, CodeType? asker)
    {
        if (service.Key == CodeType.Each)
        {
            return ProvideAll(new CodeType(service.Name, service.Arguments, service.Declared));
        }

        var registered = Fitting(service);
        var wrapped = registered.Length - 1;
        while (wrapped >= 0 && !(registered[wrapped] is { Wraps: true, Made.Declared: { } made } && made == asker?.Declared))
        {
            wrapped--;
        }

        var key = (service, wrapped);
        if (!_known.TryGetValue(key, out var found))
        {
            _known[key] = ProvidedSet.None; // What asks for itself while it is looked up gets nothing.
            _known[key] = found = Choose(service, wrapped < 0 ? registered : [.. registered.Take(wrapped)]);
        }

        return found;
    }

    private Registration[] Fitting(CodeType service) =>
        _fitting.TryGetValue(service, out var known) ? known : _fitting[service] = FindFitting(service);

    private Registration[] FindFitting(CodeType service) => [.. Registrations[service.Name].Where(r => Fits(r, service))];

    /// <summary>All that are registered or implement a service: who asks for a list gets each of them.</summary>
    public ProvidedSet ProvideAll(CodeType service)
    {
        var registered = Fitting(service)
            .Where(r => !r.Wraps)
            .SelectMany(r => Made(r, service, r.IsConditional ? _code.Choices.OfSetup(r.At) : null))
            .ToArray();
        return new(registered.Length > 0 ? registered : Implementing(service), IsOpen: false);
    }

    private ProvidedSet Choose(CodeType service, Registration[] registered)
    {
        if (registered.Length == 0)
        {
            var implementing = service.IsConcrete ? [new Provided(service, null, false)] : Implementing(service);
            return new(implementing, implementing.Count > 1);
        }

        // The last one wins, one for this very type before one for all types. Of those in branches each may win, and the one before them where none does.
        var exact = Array.FindAll(registered, r => !IsForAll(r, service));
        var first = Array.FindIndex(registered, r => !r.IsConditional);
        var fitting = Array.FindAll(exact.Length > 0 ? exact : registered, r =>
            !r.GivesWay || first < 0 || Array.IndexOf(registered, r) <= first
        );
        var sure = Array.FindLastIndex(fitting, r => !r.IsConditional);
        var branches = fitting.Skip(sure + 1).Select(r => (Registration: r, When: _code.Choices.OfSetup(r.At))).ToArray();
        var otherwise = Array.TrueForAll(branches, b => b.When is not null)
            ? branches.Aggregate(default(SettingChoice), (rest, b) => b.When!.Otherwise.And(rest))
            : null;
        var before = sure >= 0 && otherwise != SettingChoice.Never ? Made(fitting[sure], service, otherwise) : [];
        Provided[] possible = [.. before.Concat(branches.SelectMany(b => Made(b.Registration, service, b.When))).Distinct()];
        return new(possible, possible.Length > 1 && Array.Exists(possible, p => p.When is null));
    }

    /// <summary>All classes that implement a service, without those that are handed it: they wrap another one.</summary>
    private IReadOnlyList<Provided> Implementing(CodeType service)
    {
        var all = _code.Hierarchy.Implementers(service);
        var inner = all.Where(t => !ServiceMaking.ParametersOf(t, _code).Contains(service)).ToArray();
        return [.. (inner.Length > 0 ? inner : all).Select(t => new Provided(t, null, false))];
    }

    /// <summary>True for <c>typeof(IHandler&lt;&gt;)</c>, which stands for each of them.</summary>
    private static bool IsForAll(Registration registration, CodeType service) =>
        registration.Service!.Arguments.Length == 0 && service.Arguments.Length > 0;

    private static bool Fits(Registration registration, CodeType service) =>
        registration.Key == service.Key && TypeHierarchy.Closing(registration.Service!, service, []) is not null;

    private IEnumerable<Provided> Made(Registration registration, CodeType service, SettingChoice? when)
    {
        if (registration.Maker is AnonymousFunctionExpressionSyntax function)
        {
            var frame = registration.Frame.Inner(function);
            Provided[] answers =
            [
                .. from answer in ExpressionTypes.AnswersOf(function)
                let type = _code.Expressions.TypeOf(answer, frame)
                where type is not null
                select new Provided(type, frame, registration.IsSingleton)
                {
                    When = _code.Choices.Around(answer, frame)?.And(when) ?? when,
                },
            ];
            return answers.Length > 0 ? answers : [new(registration.Made, frame, registration.IsSingleton) { When = when }];
        }

        if (registration.Maker is { } instance)
        {
            return
            [
                new(_code.Expressions.TypeOf(instance, registration.Frame) ?? registration.Made, null, registration.IsSingleton)
                {
                    When = when,
                },
            ];
        }

        var made = registration.Made!;
        var closed =
            made is { Declared: { } declared, Arguments.Length: 0 } && declared.Arity > 0
                ? _code.Hierarchy.ClosedAs(declared, service.WithKey(null)) ?? made
                : made;
        return [new(closed, null, registration.IsSingleton) { When = when }];
    }

    /// <summary>What is registered by its type comes first: the types of instances and factories are found with its help.</summary>
    private ILookup<string, Registration> Register()
    {
        Registration[] read = [.. new RegistrationReader(_code.Declared, _code.Types).Read()];
        _registrations = read.Where(r => r.Service is not null).ToLookup(r => r.Service!.Name, StringComparer.Ordinal);
        var work = new EntryWork(_code);
        _registrations = read.Where(r => !r.IsConditional || new Reachability(_code, work.FrameOf(r.At)).MayRun(r.At))
            .Select(Typed)
            .Where(r => r.Service is not null)
            .ToLookup(r => r.Service!.Name, StringComparer.Ordinal);
        _fitting.Clear();
        _known.Clear();
        return _registrations;
    }

    private Registration Typed(Registration registration) =>
        registration.Service is not null
            ? registration
            : registration with
            {
                Service = registration.Maker is AnonymousFunctionExpressionSyntax function
                    ? _code.Expressions.ResultOf(function, registration.Frame.Inner(function))
                    : _code.Expressions.TypeOf(registration.Maker!, registration.Frame),
            };
}
