using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using Spof.Analysis.Acceptances;
using Spof.Files;
using Spof.Tool.Baselines;
using Spof.Tool.Checkouts;
using Spof.Tool.Output;
using Spof.Tool.Risks;
using Spof.Tool.Scanning;
using Spof.Tool.Settings;

namespace Spof.Tool.Commands;

/// <summary>The command-line options that select what is scanned and how. Every command that scans shares them.</summary>
internal sealed class ScanOptions
{
    private const string VerbosityName = "--verbosity";
    private const string DiagnosticVerbosity = "diagnostic";

    private bool _hasReportedRefusal;

    /// <summary>The options that select the folder, solution or project to scan.</summary>
    public PathOptions Input { get; }

    /// <summary>The options that select the format of standard output.</summary>
    public FormatOptions Output { get; }

    public Option<string?> RootOption { get; } =
        new("--root")
        {
            HelpName = "folder",
            Description =
                "The repository root. Build files are read up to it, and SARIF paths are relative to it. Default: the nearest parent with .git, or the scanned folder.",
        };

    public Option<string?> ConfigOption { get; } =
        new("--config")
        {
            HelpName = "file",
            Description = "The configuration file. Default: spof.yml in the scanned folder or in a parent up to the root.",
        };

    public Option<bool> NoConfigOption { get; } = new("--no-config") { Description = "Do not read a configuration file." };

    public Option<string?> EnvironmentOption { get; } =
        new("--environment")
        {
            HelpName = "name",
            Description =
                "The environment that selects overlays and values files. Default: the one that each workload sets, or Production.",
        };

    public Option<string?> TargetOption { get; } =
        new("--target") { HelpName = "target", Description = "The ID or name of the deployment target to analyze." };

    public Option<string[]> HelmValuesOption { get; } =
        new("--values")
        {
            HelpName = "file",
            Description = "A Helm values file. It applies to the chart that contains it, or else to all charts. Repeatable.",
        };

    public Option<string[]> HelmSetOption { get; } =
        new("--set") { HelpName = "key=value", Description = "Set a value for all Helm charts. Repeatable." };

    public Option<string[]> HelmSetStringOption { get; } =
        new("--set-string") { HelpName = "key=value", Description = "Like --set, but the value is always a string." };

    public Option<string[]> HelmSetJsonOption { get; } =
        new("--set-json") { HelpName = "key=json", Description = "Like --set, but the value is JSON." };

    public Option<string[]> HelmSetFileOption { get; } =
        new("--set-file")
        {
            HelpName = "key=file",
            Description = "Like --set, but the value is read from a file in the scanned folder.",
        };

    public Option<string[]> HelmSetLiteralOption { get; } =
        new("--set-literal")
        {
            HelpName = "key=value",
            Description = "Like --set, but commas and backslashes are kept as they are.",
        };

    public Option<string[]> TerraformVariableFilesOption { get; } =
        new("--var-file")
        {
            HelpName = "file",
            Description =
                "A Terraform variables file. It applies to the module that contains it, or else to all modules. Repeatable.",
        };

    public Option<string[]> TerraformVariablesOption { get; } =
        new("--var") { HelpName = "name=value", Description = "Set a variable for all Terraform root modules. Repeatable." };

    public Option<string[]> TemplateParametersOption { get; } =
        new("--parameters")
        {
            HelpName = "file",
            Description = "A parameters file or a name=value pair for Bicep, ARM, CloudFormation or Aspire. Repeatable.",
        };

    public Option<string> VerbosityOption { get; } =
        new(VerbosityName, "-v")
        {
            HelpName = "level",
            Description =
                "The level of detail: q[uiet], m[inimal], n[ormal], d[etailed], diag[nostic]. 'normal' adds the evidence of each finding.",
            Arity = ArgumentArity.ZeroOrOne,
            DefaultValueFactory = result => result.Parent is OptionResult { Implicit: false } ? DiagnosticVerbosity : "minimal",
        };

    public Option<bool> QuietOption { get; } = new("--quiet", "-q") { Description = "The same as -v quiet." };

    public Option<bool> NoLogoOption { get; } =
        new("--nologo") { Description = "Do not show progress, or the gate line of a scan that passes." };

    public Option<bool> ExactEvaluationOption { get; } =
        new("--exact")
        {
            Description =
                "Evaluate the projects with the installed SDK. This runs the repository's MSBuild code, but does not build or restore.",
        };

    public Option<bool> RestoreOption { get; } =
        new("--restore")
        {
            Description =
                "Restore NuGet packages first. This uses the network, writes obj folders and runs the repository's MSBuild code.",
        };

    public Option<string?> BinaryLogOption { get; } =
        new("--binlog")
        {
            HelpName = "file",
            Description = "Read the compiler arguments from the binary log of a full build (dotnet build -bl --no-incremental).",
        };

    public Option<bool> NoCacheOption { get; } = new("--no-cache") { Description = "Do not read or write the scan cache." };

    /// <summary>A hidden option that skips route analysis, used to measure how much time that analysis takes.</summary>
    public Option<bool> NoRoutesOption { get; } = new("--no-routes") { Hidden = true };

    public Option<bool> IgnoreAcceptancesOption { get; } =
        new("--ignore-acceptances") { Description = "Treat accepted risks like any other finding." };

    public Option<string?> CurrentDateOption { get; } =
        new("--now")
        {
            HelpName = "date",
            Description =
                "Check expiry dates as of this date, such as 2027-03-31, or 30d from today. Default: SOURCE_DATE_EPOCH, or today.",
        };

    public Option<decimal> LoadFactorOption { get; } =
        new("--load")
        {
            HelpName = "factor",
            Description = "Multiply every declared or derived load by this factor, such as 0.8 for 80%.",
            DefaultValueFactory = _ => 1,
        };

    public Option<int?> TimeoutOption { get; } = TimeLimitOption.Create();

    public Option<string?> ResourceLimitFactorOption { get; } = LimitFactorOption.Create();

    /// <summary>The options that change what a scan reads, and so cannot apply to a stored result.</summary>
    public Option[] InputOptions =>
        [
            EnvironmentOption,
            HelmValuesOption,
            HelmSetOption,
            HelmSetStringOption,
            HelmSetJsonOption,
            HelmSetFileOption,
            HelmSetLiteralOption,
            TerraformVariableFilesOption,
            TerraformVariablesOption,
            TemplateParametersOption,
            ExactEvaluationOption,
            RestoreOption,
            BinaryLogOption,
            IgnoreAcceptancesOption,
        ];

    /// <summary>Creates the options for one command.</summary>
    /// <param name="output">The output formats that the command supports; null for text and JSON.</param>
    /// <param name="names">An optional or repeatable argument before the path, such as a service name; null for none.</param>
    public ScanOptions(FormatOptions? output = null, Argument? names = null)
    {
        Input = new PathOptions(names);
        Output = output ?? new FormatOptions();
        VerbosityOption.AcceptOnlyFromAmong("q", "quiet", "m", "minimal", "n", "normal", "d", "detailed", "diag", "diagnostic");
        LoadFactorOption.Validators.Add(result =>
        {
            if (result.Tokens is not [var token])
            {
                return;
            }

            var isNumber = decimal.TryParse(
                token.Value,
                NumberStyles.AllowDecimalPoint,
                CultureInfo.InvariantCulture,
                out var factor
            );
            if (!isNumber || factor > 1000)
            {
                result.AddError("--load must be a factor from 0 to 1000, such as 0.8 for 80% of the load.");
            }
        });
    }

    /// <summary>Adds the path argument and the options. Call it after the command's other arguments are added.</summary>
    public void AddTo(Command command)
    {
        Input.AddTo(command);
        Array.ForEach(Output.All, command.Options.Add);
        Option[] options =
        [
            RootOption,
            ConfigOption,
            NoConfigOption,
            TargetOption,
            .. InputOptions,
            NoCacheOption,
            NoRoutesOption,
            CurrentDateOption,
            LoadFactorOption,
            TimeoutOption,
            ResourceLimitFactorOption,
            VerbosityOption,
            QuietOption,
            NoLogoOption,
        ];
        foreach (var option in options)
        {
            command.Options.Add(option);
        }
    }

    public TextDetail GetTextDetail(ParseResult parsed) =>
        parsed.GetValue(QuietOption)
            ? TextDetail.Quiet
            : parsed.GetValue(VerbosityOption) switch
            {
                "q" or "quiet" => TextDetail.Quiet,
                "n" or "normal" => TextDetail.Normal,
                "d" or "detailed" => TextDetail.Detailed,
                DiagnosticVerbosity or "diag" => TextDetail.Diagnostic,
                _ => TextDetail.Minimal,
            };

    /// <summary>Determines whether the progress line and the final "gate:" line of a passing scan are suppressed.</summary>
    public bool IsSilent(ParseResult parsed) => parsed.GetValue(NoLogoOption) || GetTextDetail(parsed) == TextDetail.Quiet;

    /// <summary>Determines whether diagnostic verbosity is requested, which adds details such as stack traces.</summary>
    public static bool IsDiagnostic(ParseResult parsed)
    {
        var stringOptions = parsed.CommandResult.Command.Options.OfType<Option<string>>();
        var verbosity = stringOptions.FirstOrDefault(o => o.Name == VerbosityName);
        return verbosity is not null && parsed.GetValue(verbosity) is DiagnosticVerbosity or "diag";
    }

    /// <summary>Creates the follow-up commands that reports suggest, with the options that affect this scan's result.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="resultFile">The spof.json that the scan writes; null for none.</param>
    public FollowUpCommands CreateFollowUpCommands(ParseResult parsed, string? resultFile)
    {
        var path = Input.GetPath(parsed);
        var singleValueOptions = new[]
        {
            RootOption,
            ConfigOption,
            EnvironmentOption,
            TargetOption,
            BinaryLogOption,
            CurrentDateOption,
            ResourceLimitFactorOption,
        }
            .Where(o => parsed.GetValue(o) is not null)
            .Select(o => (o.Name, parsed.GetValue(o)));
        var repeatableOptions = new[]
        {
            HelmValuesOption,
            HelmSetOption,
            HelmSetStringOption,
            HelmSetJsonOption,
            HelmSetFileOption,
            HelmSetLiteralOption,
            TerraformVariableFilesOption,
            TerraformVariablesOption,
            TemplateParametersOption,
        }.SelectMany(o => parsed.GetValue(o) ?? [], (o, value) => (o.Name, (string?)MaskSecrets(value)));
        var flags = new[] { NoConfigOption, ExactEvaluationOption, IgnoreAcceptancesOption }
            .Where(o => parsed.GetValue(o))
            .Select(o => (o.Name, (string?)null));
        var options = singleValueOptions.Concat(repeatableOptions).Concat(flags);
        var load = parsed.GetValue(LoadFactorOption);
        if (load != 1m)
        {
            options = options.Append((LoadFactorOption.Name, load.ToString(CultureInfo.InvariantCulture)));
        }

        return new FollowUpCommands(path == "." ? null : path, resultFile, [.. options]);
    }

    /// <summary>Creates an object that scans an earlier revision of the repository with the same options.</summary>
    public BaselineLoader CreateBaselineLoader(ParseResult parsed, ScanRequest current, CancellationToken cancellationToken) =>
        new(
            ResolvePaths(parsed).Root,
            copy => CreateRequest(parsed, copy) with { Compilations = current.Compilations },
            cancellationToken
        );

    /// <inheritdoc cref="RepositoryFile.LockAsync"/>
    public Task<IDisposable> LockRepositoryAsync(ParseResult parsed, TextWriter stderr, CancellationToken cancellationToken) =>
        RepositoryFile.LockAsync(ResolvePaths(parsed).Root, stderr, cancellationToken);

    /// <summary>Creates the scan request from the command line, the configuration file and the accepted risks.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="rootCopy">A folder with an earlier revision, which is read instead of the root; null for none.</param>
    /// <exception cref="UserError">The path does not exist, or the configuration is invalid.</exception>
    public ScanRequest CreateRequest(ParseResult parsed, string? rootCopy = null)
    {
        var (folder, projectFile, root) = ResolvePaths(parsed);
        var config = GetConfigPath();
        var noConfig = parsed.GetValue(NoConfigOption);
        var today = GetScanDate(parsed);
        var settings = noConfig ? SpofSettings.Default : ReadConfigurationFile(SettingsFile.Load);
        var effectiveSettings = ApplyDeploymentOptions(parsed, settings, folder);
        var mappedProjectFile =
            projectFile is not null && File.Exists(MapToEarlierRevision(projectFile)) ? MapToEarlierRevision(projectFile) : null;
        return new ScanRequest
        {
            Folder = MapToEarlierRevision(folder),
            ProjectFile = mappedProjectFile,
            Root = MapToEarlierRevision(root),
            Settings = effectiveSettings,
            WorkingTree = ReadWorkingTree(parsed, new(root, folder), effectiveSettings),
            Risks = LoadRisks(),
            RisksPath =
                noConfig || parsed.GetValue(IgnoreAcceptancesOption)
                    ? null
                    : RisksFile.Locate(config, MapToEarlierRevision(folder), MapToEarlierRevision(root)),
            Today = today,
            LimitFactor = LimitFactorOption.GetFactor(parsed, ResourceLimitFactorOption),
            Environment = parsed.GetValue(EnvironmentOption),
            Target = parsed.GetValue(TargetOption),
            LoadFactor = parsed.GetValue(LoadFactorOption),
            ShouldEvaluateWithSdk = parsed.GetValue(ExactEvaluationOption),
            ShouldRestorePackages = parsed.GetValue(RestoreOption),
            ShouldSkipRouteAnalysis = parsed.GetValue(NoRoutesOption),
            CacheFolder = parsed.GetValue(NoCacheOption) ? null : CacheLocation.GetCacheFolder(root),
            BinaryLog = GetBinaryLog(),
        };

        string MapToEarlierRevision(string original)
        {
            if (rootCopy is null || !ScanRoot.IsSameOrUnder(root, original))
            {
                return original;
            }

            return Path.GetFullPath(Path.GetRelativePath(root, original), rootCopy);
        }

        string? GetConfigPath()
        {
            var specified = parsed.GetValue(ConfigOption);
            if (specified is null || rootCopy is null)
            {
                return specified;
            }

            var earlier = MapToEarlierRevision(Path.GetFullPath(specified));
            return File.Exists(earlier) ? earlier : specified;
        }
        string? GetBinaryLog() =>
            parsed.GetValue(BinaryLogOption) is { } log && rootCopy is null
                ? RequireExistingFile(log, BinaryLogOption.Name)
                : null;

        AcceptedRisks LoadRisks()
        {
            if (parsed.GetValue(IgnoreAcceptancesOption))
            {
                return AcceptedRisks.None with { ShouldIgnoreAcceptances = true };
            }

            return noConfig
                ? AcceptedRisks.None
                : ReadConfigurationFile((file, from, upTo) => RisksFile.Load(file, from, upTo, today));
        }

        // If the earlier revision's configuration file is invalid, the current file is used instead. Otherwise the comparison
        // would also fail for the very change that fixes the file.
        T ReadConfigurationFile<T>(Func<string?, string, string, T> read)
        {
            try
            {
                return read(config, MapToEarlierRevision(folder), MapToEarlierRevision(root));
            }
            catch (SettingsException) when (rootCopy is not null)
            {
                return read(parsed.GetValue(ConfigOption), folder, root);
            }
        }
    }

    /// <summary>Returns the scope of the scan that a command line requests.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="request">Its scan.</param>
    /// <param name="narrowingOption">An option of the command itself that can hide findings; null for none.</param>
    public ScanScope CreateScope(ParseResult parsed, ScanRequest request, string? narrowingOption = null)
    {
        Option[] harmless =
        [
            RootOption,
            ConfigOption,
            CurrentDateOption,
            ExactEvaluationOption,
            BinaryLogOption,
            ResourceLimitFactorOption,
        ];
        var options = CreateFollowUpCommands(parsed, resultFile: null).Options.Select(option => option.Name);
        narrowingOption ??= request.ShouldSkipRouteAnalysis ? NoRoutesOption.Name : null;
        return new(request, narrowingOption ?? options.Except(harmless.Select(option => option.Name)).FirstOrDefault());
    }

    /// <summary>Reads the working tree. If Git refuses it, says so once, although a command can create several requests.</summary>
    private WorkingTree ReadWorkingTree(ParseResult parsed, ScanRoot root, SpofSettings settings)
    {
        var tree = WorkingTreeReader.Read(root, settings);
        if (tree.Refusal is { } refusal && !Interlocked.Exchange(ref _hasReportedRefusal, true))
        {
            parsed.InvocationConfiguration.Error.WriteLine(
                $"spof: Git refuses this checkout, so each file that an ignore pattern may match counts as ignored: {SafeText.MakeSafe(refusal, 1000)}"
            );
        }

        return tree;
    }

    /// <summary>Returns the settings with the Helm, Terraform and template options of the command line applied.</summary>
    private SpofSettings ApplyDeploymentOptions(ParseResult parsed, SpofSettings settings, string folder)
    {
        var deployments = settings.Deployments with
        {
            ValuesFiles =
            [
                .. (parsed.GetValue(HelmValuesOption) ?? []).Select(file =>
                    GetPathInScannedFolder(HelmValuesOption, file, folder)
                ),
            ],
            SetArguments = [.. parsed.GetValue(HelmSetOption) ?? []],
            SetStringArguments = [.. parsed.GetValue(HelmSetStringOption) ?? []],
            SetJsonArguments = [.. parsed.GetValue(HelmSetJsonOption) ?? []],
            SetFileArguments =
            [
                .. (parsed.GetValue(HelmSetFileOption) ?? []).SelectMany(list => list.Split(',')).Select(ResolveFileAssignment),
            ],
            SetLiteralArguments = [.. parsed.GetValue(HelmSetLiteralOption) ?? []],
            VariableFiles =
            [
                .. (parsed.GetValue(TerraformVariableFilesOption) ?? []).Select(file =>
                    GetPathInScannedFolder(TerraformVariableFilesOption, file, folder)
                ),
            ],
            Variables = [.. (parsed.GetValue(TerraformVariablesOption) ?? []).Select(ValidateVariable)],
            Parameters =
            [
                .. settings.Deployments.Parameters,
                .. (parsed.GetValue(TemplateParametersOption) ?? []).Select(ResolveParameter),
            ],
        };
        return settings with { Deployments = deployments };

        string ResolveFileAssignment(string assignment) =>
            assignment.Split('=', 2) is [var key, var file]
                ? $"{key}={GetPathInScannedFolder(HelmSetFileOption, file, folder)}"
                : throw new UserError($"{HelmSetFileOption.Name} must have the form key=file.");

        string ValidateVariable(string assignment) =>
            assignment.Contains('=')
                ? assignment
                : throw new UserError($"{TerraformVariablesOption.Name} must have the form name=value.");

        string ResolveParameter(string value) =>
            value.Contains('=') ? value : GetPathInScannedFolder(TemplateParametersOption, value, folder);
    }

    /// <summary>Returns the scanned folder, the solution or project file if one was specified, and the repository root.</summary>
    /// <exception cref="UserError">The path does not exist or is not below the root.</exception>
    public (string Folder, string? ProjectFile, string Root) ResolvePaths(ParseResult parsed)
    {
        var path = Input.GetPath(parsed);
        var fullPath = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        var isFile = File.Exists(fullPath);
        if (!isFile && !Directory.Exists(fullPath))
        {
            throw new UserError($"The path '{path}' does not exist.");
        }

        // Projects in other languages are allowed: the files around them are read, and the C# reader reports what it skips.
        if (isFile && !PathOptions.IsProjectFile(fullPath))
        {
            throw new UserError($"'{path}' is not a folder, a solution or a C# project.");
        }

        var folder = isFile ? Path.GetDirectoryName(fullPath)! : fullPath;
        var root = parsed.GetValue(RootOption) is { } specifiedRoot
            ? Path.TrimEndingDirectorySeparator(Path.GetFullPath(specifiedRoot))
            : WorkingTree.FindRepository(folder) ?? folder;
        if (!Directory.Exists(root) || !ScanRoot.IsSameOrUnder(root, folder))
        {
            throw new UserError($"The root '{root}' does not contain '{path}'.");
        }

        CommandLinePath.Validate(path, root);
        return (folder, isFile ? fullPath : null, root);
    }

    /// <summary>
    /// Masks the value in an assignment such as <c>--set key=value</c>, because it may be a secret. File names, Booleans and
    /// numbers from 0 to 255 are kept.
    /// </summary>
    public static string MaskSecrets(string assignments)
    {
        if (assignments.StartsWith('{'))
        {
            return "…";
        }

        if (!assignments.Contains('='))
        {
            return assignments;
        }

        var isSafeToShow = assignments
            .Split(',')
            .All(a => a.Split('=') is [_, var value] && (bool.TryParse(value, out _) || byte.TryParse(value, out _)));
        return isSafeToShow ? assignments : assignments.Split('=')[0] + "=…";
    }

    /// <summary>Converts the file path that an option specifies to a path relative to the scanned folder.</summary>
    /// <exception cref="UserError">The file does not exist or is outside the scanned folder.</exception>
    private static string GetPathInScannedFolder(Option option, string path, string folder)
    {
        var fullPath = RequireExistingFile(path, option.Name);
        if (!ScanRoot.IsSameOrUnder(folder, fullPath))
        {
            throw new UserError($"{option.Name}: '{path}' is not in the scanned folder.");
        }

        return Path.GetRelativePath(folder, fullPath).Replace('\\', '/');
    }

    private static string RequireExistingFile(string path, string option) =>
        File.Exists(path) ? CommandLinePath.Validate(path) : throw new UserError($"{option}: '{path}' does not exist.");

    /// <summary>Returns the date of the scan: <c>--now</c>, else <c>SOURCE_DATE_EPOCH</c>, else the current UTC date.</summary>
    public DateOnly GetScanDate(ParseResult parsed)
    {
        var today = DateOnly.FromDateTime(ReadSourceDateEpoch() ?? DateTime.UtcNow);
        return parsed.GetValue(CurrentDateOption) is { } now
            ? DateArgumentParser.Parse(CurrentDateOption.Name, now, today)
            : today;
    }

    private static DateTime? ReadSourceDateEpoch()
    {
        var text = System.Environment.GetEnvironmentVariable("SOURCE_DATE_EPOCH");
        var isNumber = long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds);
        if (!isNumber || seconds > DateTimeOffset.MaxValue.ToUnixTimeSeconds())
        {
            return null;
        }

        return DateTimeOffset.FromUnixTimeSeconds(seconds).UtcDateTime;
    }
}
