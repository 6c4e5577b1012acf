namespace SpofAnalyzers.Rules;

/// <summary>Recognizes paths under the application's own folder, or under the home folder of its user.</summary>
internal static class ApplicationFolderPaths
{
    /// <summary>The words that identify temporary files and folders, which are safe to lose.</summary>
    private static readonly string[] TemporaryPathWords =
    [
        "temp",
        "temporary",
        "tmp",
        "log",
        "logging",
        "logfile",
        "cache",
        "cached",
        "thumb",
        "thumbnail",
        "dump",
        "trace",
        "health",
        "healthy",
    ];

    /// <summary>The names of the folders that conventionally hold durable data.</summary>
    private static readonly string[] DurableFolderNames = ["uploads", "upload", "App_Data", "wwwroot"];

    /// <summary>
    /// Returns the segments of a path that is under the application's folder for some caller. Returns null for other or
    /// temporary paths.
    /// </summary>
    public static IReadOnlyList<IOperation>? FindSegments(
        IOperation path,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        return FlowSearch
            .CreateAcrossMethods(Split([path]), ReplaceStartByArguments)
            .GetLeaves()
            .FirstOrDefault(segments => DescribeRoot(segments[0]) is not null);

        IEnumerable<IReadOnlyList<IOperation>> Split(IEnumerable<IOperation?> paths) =>
            from value in paths.OfType<IOperation>()
            let segments = ValueFlow.SplitPath(value, context, cancellationToken)
            where segments is [_, ..] && !segments.Any(IsTemporaryPathSegment)
            select segments;

        IEnumerable<IReadOnlyList<IOperation>> ReplaceStartByArguments(IReadOnlyList<IOperation> segments)
        {
            if (
                segments[0]
                is not IParameterReferenceOperation { Parameter: { ContainingSymbol: IMethodSymbol method } parameter }
            )
            {
                return [];
            }

            var arguments = Callers
                .Get(context)
                .FindKnownCalls(method, cancellationToken)
                .Where(call => !DevelopmentOnlyCode.IsDevelopmentOnly(call) && !IsForStartup(call))
                .Select(call => Callers.GetArgument(call, parameter));
            return Split(arguments).Select(IReadOnlyList<IOperation> (start) => [.. start, .. segments.Skip(1)]);
        }

        bool IsForStartup(IOperation call) =>
            call is IInvocationOperation && CodePhase.GetPhase(call, context, cancellationToken) == UsePhase.Startup;
    }

    /// <summary>Describes the first segment of a path under the application's folder. Returns null for any other.</summary>
    public static string? DescribeRoot(IOperation start) =>
        start switch
        {
            IPropertyReferenceOperation
            {
                Property: { Name: "ContentRootPath" or "WebRootPath" or "BaseDirectory" or "CurrentDirectory" } property
            } when IsDeclaredInMetadata(property) => property.Name,
            IInvocationOperation { TargetMethod: { Name: "GetCurrentDirectory", ContainingType.Name: "Directory" } method } =>
                method.Name,
            _ when FindHomeFolder(start) is { } folder => folder,
            { ConstantValue: { HasValue: true, Value: string text } } => DurableFolderNames.FirstOrDefault(k =>
                StartsWithFolder(text, k)
            ),
            _ => null,
        };

    /// <summary>
    /// Returns the known start of a path, relative to the application's folder, with <c>{key}</c> for a segment that a setting
    /// names. It is empty if no part is known.
    /// </summary>
    public static string GetRelativePath(IReadOnlyList<IOperation> path, FactContext context, CancellationToken cancellationToken)
    {
        var segments = path.Select(segment =>
            GetConstantSegmentText(segment) ?? FindSettingPlaceholder(segment, context, cancellationToken)
        );

        // A first segment that is not constant, such as ContentRootPath, is the application's folder itself.
        var relativeSegments = segments.Where((segment, index) => index > 0 || segment is not null);
        var folders = relativeSegments.TakeWhile(segment => segment is not null);
        return string.Join("/", folders).TrimStart('/');
    }

    private static string? FindSettingPlaceholder(IOperation segment, FactContext context, CancellationToken cancellationToken) =>
        ValueFlow.ResolveAddress(segment, context, cancellationToken)
            is { Source: AddressSource.ConfigurationKey or AddressSource.EnvironmentVariable, Key: { } key }
            ? "{" + key + "}"
            : null;

    private static string? GetConstantSegmentText(IOperation segment) =>
        segment is IPropertyReferenceOperation { Property.Name: "WebRootPath" }
            ? "wwwroot"
            : FindHomeFolder(segment) ?? segment.ConstantValue.Value as string;

    /// <summary>Returns the Linux path of a folder of the user that runs the process; null for any other value.</summary>
    private static string? FindHomeFolder(IOperation segment) =>
        segment
            is IInvocationOperation
            {
                TargetMethod: { Name: nameof(Environment.GetFolderPath), ContainingType.Name: nameof(Environment) },
                Arguments: [{ Value: IFieldReferenceOperation folder }, ..]
            }
            ? folder.Field.Name switch
            {
                "UserProfile" => "~",
                "ApplicationData" => "~/.config",
                "LocalApplicationData" => "~/.local/share",
                _ => null,
            }
            : null;

    private static bool IsTemporaryPathSegment(IOperation segment)
    {
        var text = segment switch
        {
            { ConstantValue: { HasValue: true, Value: string constant } } => constant,
            IMemberReferenceOperation member => member.Member.Name,
            IInvocationOperation call => call.TargetMethod.Name,
            ILocalReferenceOperation local => local.Local.Name,
            IParameterReferenceOperation parameter => parameter.Parameter.Name,
            _ => "",
        };
        return NameTokenizer.SplitIntoWords(text).Any(word => TemporaryPathWords.Contains(word.TrimEnd('s')));
    }

    private static bool StartsWithFolder(string path, string folder)
    {
        var start = path.StartsWith("./", StringComparison.Ordinal) ? 2 : 0;
        return string.Compare(path, start, folder, 0, folder.Length, StringComparison.OrdinalIgnoreCase) == 0
            && (path.Length == start + folder.Length || path[start + folder.Length] is '/' or '\\');
    }

    private static bool IsDeclaredInMetadata(IPropertySymbol property) => !property.Locations.Any(l => l.IsInSource);
}
