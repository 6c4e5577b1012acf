namespace Spof.Linking;

/// <summary>Collects the assumptions that the analysis makes where the inputs give no information, for the report.</summary>
internal static class DeploymentAssumptions
{
    public static ImmutableArray<Premise> Collect(
        ImmutableArray<DeploymentTarget> targets,
        ImmutableArray<TargetDeclaration> declarations,
        IEnumerable<CodeProject> guessedTools
    )
    {
        var assumptions = ImmutableArray.CreateBuilder<Premise>();
        var components = targets.SelectMany(t => t.Components).ToArray();
        if (components.Any(c => c is { CanFail: true, Capacity: null, Instances.Max: null or > 1 } && !c.Kind.IsStore()))
        {
            Assume(
                PremiseKind.Redundancy,
                "One instance of a stateless component can carry its load, unless load and capacity are declared."
            );
        }

        if (components.Any(c => c.Kind == ComponentKind.ThirdParty))
        {
            Assume(PremiseKind.Redundancy, "An external host counts as one component, regardless of what runs behind it.");
        }

        if (declarations.SelectMany(t => t.Routes).Any(r => r.IsPublic && r.ProxyWorkloadId is null))
        {
            Assume(
                PremiseKind.Redundancy,
                "The ingress controller is not declared here. It is assumed that the platform provides it and that it is up."
            );
        }

        if (declarations.Any(t => t.Kind.RunsInCluster))
        {
            Assume(
                PremiseKind.Redundancy,
                "Cluster DNS, the control plane and the image registry are not declared here. They are assumed to be up."
            );
        }

        if (components.Any(c => c.Cloud is not null))
        {
            Assume(
                PremiseKind.Redundancy,
                "A cloud provider places the instances of a service on different hosts and spreads them evenly over the allowed zones. An unknown region is assumed to have zones."
            );
        }

        if (components.Any(c => c.Replication == ReplicationStyle.PrimaryReplica && c.Failover.Kind == FailoverKind.Automatic))
        {
            Assume(PremiseKind.Redundancy, "An automatic failover succeeds if a standby and the failover coordinator are up.");
        }

        if (components.Any(c => c.Capacity is not null && c.Instances is { IsExact: false, IsUnknown: false }))
        {
            Assume(
                PremiseKind.Redundancy,
                "An overload is immediate. Instances that an autoscaler would add do not count, because it first has to measure the load (every 15 seconds by default) and start them."
            );
        }

        if (components.Any(c => c.IsUndeclared))
        {
            Assume(
                PremiseKind.Dependency,
                "Clients of one product whose address is not in the files use one server, unless they read different keys."
            );
        }

        if (targets.SelectMany(t => t.Dependencies).Any(d => d.ServerBasis == PremiseBasis.Guessed))
        {
            Guess(
                PremiseKind.Dependency,
                "A client whose address is not in the files is assumed to use the declared server that fits it."
            );
        }

        var guessed = targets
            .Where(t => t.Role == TargetRole.Analyzed)
            .SelectMany(t => t.EntryPoints)
            .Where(e => e.TierBasis == PremiseBasis.Guessed);
        if (guessed.Select(e => e.Name).Distinct().ToList() is [_, ..] names)
        {
            var text =
                $"Assumed not to serve users: {Phrases.FormatList(names)}. To change this, set the tier under 'entryPoints' in spof.yml.";
            Guess(PremiseKind.Users, text);
        }

        if (guessedTools.Select(tool => tool.AssemblyName).ToList() is [_, ..] tools)
        {
            var text =
                $"Assumed from the name not to run in production: {Phrases.FormatList(tools)}. To change this, name the workload under 'programs' in spof.yml.";
            Guess(PremiseKind.Program, text);
        }

        if (FindProgramsInDevelopment(targets, declarations).Distinct().ToList() is [_, ..] programs)
        {
            var text =
                $"Code that runs only in Development was not analyzed, although that is the environment of {Phrases.FormatList(programs)}.";
            Guess(PremiseKind.Production, text);
        }

        return assumptions.ToImmutable();

        void Assume(PremiseKind kind, string text) => assumptions.Add(new(kind, text, PremiseBasis.Unknown));

        void Guess(PremiseKind kind, string text) => assumptions.Add(new(kind, text, PremiseBasis.Guessed));
    }

    private static IEnumerable<string> FindProgramsInDevelopment(
        ImmutableArray<DeploymentTarget> targets,
        ImmutableArray<TargetDeclaration> declarations
    ) =>
        from target in targets
        where target is { Role: TargetRole.Analyzed, IsDevelopmentSetup: false }
        from workload in declarations.Where(declaration => declaration.Id == target.Id).SelectMany(d => d.Workloads)
        where workload.Containers.Any(IsInDevelopment)
        from component in target.Components
        where !component.Projects.IsEmpty && component.Aliases.Contains(workload.Id)
        select component.Name;

    private static bool IsInDevelopment(ContainerDeclaration container) =>
        new EffectiveConfiguration([], container, null).IsDevelopment;
}
