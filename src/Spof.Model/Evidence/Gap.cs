using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>Specifies how a <see cref="Gap"/> (an input that was not read) affects the result.</summary>
public enum GapKind
{
    /// <summary>The input was skipped on request or by the rules of its format. The result is still complete.</summary>
    Note,

    /// <summary>The input is part of the system, but was not read completely because this version does not support it.</summary>
    Unread,

    /// <summary>The input is part of the system, but was not read completely because it is invalid.</summary>
    Error,
}

/// <summary>The kind of input that is missing. Reports use it to suggest a fix.</summary>
public enum GapSubject
{
    /// <summary>A file, a folder, or a part of one.</summary>
    Input,

    /// <summary>A statement in a project file that only a build can evaluate.</summary>
    ProjectStatement,

    /// <summary>Packages of a project that are not on this machine. As an error, a restore that failed.</summary>
    Packages,

    /// <summary>The values or external files that are required to render a chart or an overlay.</summary>
    Rendering,

    /// <summary>A whole repository of a merged system.</summary>
    Repository,

    /// <summary>The workload that an autoscaler targets. Another repository may declare it.</summary>
    ScaleTarget,

    /// <summary>A pipeline that deploys or publishes a new version. The place where it runs may be declared elsewhere.</summary>
    Release,

    /// <summary>A type, member or parameter that a library model names and its package does not have.</summary>
    Model,
}

/// <summary>An input, or a part of one, that was not read. Everything that is skipped has a gap.</summary>
/// <param name="At">The location; line 1 if the gap is about the whole file.</param>
/// <param name="Reason">What could not be read and why, in one sentence.</param>
/// <param name="Kind">The effect on the result. All kinds except notes lower the coverage.</param>
public sealed record Gap(SourcePosition At, string Reason, GapKind Kind = GapKind.Unread)
{
    /// <summary>
    /// The unsupported format that deploys all or part of the system, such as "Terraform"; null for any other gap.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Deploys { get; init; }

    /// <summary>The command that downloads the missing input to where a scan finds it; null if none is known.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? FetchCommand { get; init; }

    /// <summary>True if a chart requires a value that the scanned files do not set.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRequiredValue { get; init; }

    /// <summary>A hash of the deployment text that was not read, which shows whether a change edits it; otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ContentHash { get; init; }

    /// <summary>The <see cref="ContentHash"/> with only the major part of each version; null without a version, or in a result read from a file.</summary>
    [JsonIgnore]
    public string? MajorVersionHash { get; init; }

    /// <summary>The kind of input that is missing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public GapSubject Subject { get; init; }

    /// <summary>True if a bug in this tool caused the gap. A CI check (the gate) does not pass with such a gap.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsInternalError { get; init; }

    /// <summary>
    /// True if a limit of the scan on steps, CPU time or memory caused the gap. The gate does not pass with such a gap.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOverLimit { get; init; }

    /// <summary>
    /// If the gap is about an autoscaler whose workload is not in the analyzed environment, the instance count that the
    /// autoscaler sets; otherwise null. When repositories are merged, it applies to a matching workload in another repository.
    /// </summary>
    [JsonIgnore]
    public SharedName? ProvidedScale { get; init; }

    /// <summary>The workload that is declared but does not run; null for any other gap.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public StoppedWorkload? Stopped { get; init; }

    /// <summary>The number of affected files. Each counts as one unknown value in the coverage.</summary>
    public int Files { get; init; } = 1;

    /// <summary>
    /// Identifies the gap in a baseline by its kind and the name of its file, such as <c>rendering:main.bicep</c>. Moving the file
    /// and rewording the reason keep it.
    /// </summary>
    [JsonIgnore]
    public string Id => $"{(IsRequiredValue ? "value" : Subject.ToString().ToLowerInvariant())}:{Path.GetFileName(At.Path)}";

    [JsonIgnore]
    public bool IsError => Kind == GapKind.Error;

    /// <summary>True if the gap is in a format that deploys only to Azure, and the missing part may declare resources.</summary>
    [JsonIgnore]
    public bool MayHideAzureResources => this is { Subject: GapSubject.Rendering, Deploys: "Bicep" or "ARM" };

    /// <summary>
    /// True if the input belongs to the checkout but is not in it, as with an empty submodule. It may hold any part of the
    /// deployment, so its format is unknown.
    /// </summary>
    [JsonIgnore]
    public bool IsMissingInput => this is { IsError: true, Subject: GapSubject.Rendering, Deploys: null };

    /// <summary>Creates a gap for which <see cref="IsMissingInput"/> is true.</summary>
    public static Gap CreateForMissingInput(string path, string reason) =>
        new(new(path, 1), reason, GapKind.Error) { Subject = GapSubject.Rendering };

    /// <summary>Creates the gap for a folder whose paths are too long to open. A long folder path is truncated.</summary>
    public static Gap CreateForTooLongPaths(string folder)
    {
        const int MaxShownLength = 200;
        var end = folder.Length <= MaxShownLength ? folder.Length : folder.LastIndexOf('/', MaxShownLength);
        return new Gap(
            new SourcePosition(end < 0 ? folder[..MaxShownLength] : folder[..end], 1),
            "Folder is only partly read: some paths in it are too long.",
            GapKind.Error
        );
    }
}

/// <summary>A workload that a manifest declares and turns off.</summary>
/// <param name="Id">The logical id of the workload.</param>
/// <param name="State">The end of a sentence that says how the workload is turned off, such as "has 0 replicas".</param>
public sealed record StoppedWorkload(string Id, string State)
{
    /// <summary>The <see cref="State"/> of a workload that is scaled to zero.</summary>
    public const string NoReplicas = "has 0 replicas";

    /// <summary>Creates the note that reports the workload.</summary>
    /// <param name="at">The location of the setting that turns the workload off.</param>
    /// <param name="subject">A description of the workload, such as "Deployment 'orders'".</param>
    public Gap ToGap(SourcePosition at, string subject) =>
        new(at, $"{subject} {State} and is not analyzed.", GapKind.Note) { Stopped = this };
}

/// <summary>A value that affects the result and is unknown, with the reason.</summary>
/// <param name="What">The name of the unknown value, such as "replicas".</param>
/// <param name="Reason">The reason why it is unknown, such as "variable 'multi_az' has no default".</param>
/// <param name="At">The location where the value is expected.</param>
public sealed record UnknownFact(string What, string Reason, SourcePosition? At = null)
{
    /// <summary>The <see cref="What"/> value for whether a dependency is hard or soft.</summary>
    public const string StrengthSubject = "strength";

    /// <summary>The <see cref="What"/> value for the dependencies of a call into a package without a model.</summary>
    public const string PackageCallSubject = "needs of a package";

    /// <summary>The <see cref="What"/> value for the calls that the setup method of a missing package may add.</summary>
    public const string PackageSetupSubject = "needs of a package's setup";

    /// <summary>The <see cref="What"/> value for the dependencies of an unresolved call whose failure is handled.</summary>
    public const string OptionalCallSubject = "optional needs";

    /// <summary>The <see cref="What"/> value for environment variables that a container imports as a list.</summary>
    public const string EnvironmentSubject = "environment";

    /// <summary>The <see cref="What"/> value for whether a workload runs at all.</summary>
    public const string RunningSubject = "running";

    /// <summary>The <see cref="What"/> value for the peak load.</summary>
    public const string LoadSubject = "load";

    /// <summary>The start of the <see cref="What"/> value for the project that a .NET workload runs. Its name follows.</summary>
    public const string ProgramSubjectPrefix = "the program of ";

    /// <summary>For an unresolved call, the type or package that it calls; null if that is unknown.</summary>
    public string? Client { get; init; }

    /// <summary>True for an unresolved call into a package that was not found, so that a restore may resolve it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsInMissingPackage { get; init; }

    /// <summary>The id of the workload or route whose destination is unknown because of this value; otherwise null.</summary>
    [JsonIgnore]
    public string? UnresolvedCallerId { get; init; }
}
