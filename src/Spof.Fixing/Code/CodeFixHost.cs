using System.Composition.Hosting;
using System.Diagnostics.CodeAnalysis;
using Microsoft.CodeAnalysis.Host.Mef;
using static System.Diagnostics.CodeAnalysis.DynamicallyAccessedMemberTypes;

namespace Spof.Fixing.Code;

/// <summary>Composes the Roslyn workspace services that the code fixes use.</summary>
/// <remarks>
/// Roslyn creates its services by reflection. Listing them lets Native AOT remove all others. Every build uses this list, so
/// <c>CodeFixExampleTests</c> fails if a fix requires another service or if Roslyn renames one.
/// </remarks>
internal static class CodeFixHost
{
    private const string Roslyn = "Microsoft.CodeAnalysis";
    private const string Workspaces = "Microsoft.CodeAnalysis.Workspaces";
    private const string CSharpWorkspaces = "Microsoft.CodeAnalysis.CSharp.Workspaces";

    public static MefHostServices Services { get; } = CreateServices();

    // The container sets the properties of the host's nested importer type. It also copies the properties of the export
    // attributes to the metadata types.
    [DynamicDependency(PublicProperties, $"{Roslyn}.Host.Mef.MefHostServices.WithMetadataImporter`2", Workspaces)]
    [DynamicDependency(PublicProperties | NonPublicProperties, typeof(ExportLanguageServiceAttribute))]
    [DynamicDependency(PublicProperties | NonPublicProperties, typeof(ExportLanguageServiceFactoryAttribute))]
    [DynamicDependency(PublicProperties | NonPublicProperties, typeof(ExportWorkspaceServiceAttribute))]
    [DynamicDependency(PublicProperties | NonPublicProperties, typeof(ExportWorkspaceServiceFactoryAttribute))]
    [DynamicDependency(PublicConstructors, $"{Roslyn}.Host.EventListenerMetadata", Workspaces)]
    [DynamicDependency(PublicConstructors, $"{Roslyn}.Host.Mef.LanguageServiceMetadata", Workspaces)]
    [DynamicDependency(PublicConstructors, $"{Roslyn}.Host.Mef.WorkspaceServiceMetadata", Workspaces)]
    private static MefHostServices CreateServices() =>
        MefHostServices.Create(new ContainerConfiguration().WithParts(LoadParts()).CreateContainer());

    private static Type[] LoadParts() =>
        [
            Load($"{Roslyn}.DefaultDocumentTextDifferencingService, {Workspaces}"),
            Load($"{Roslyn}.DefaultSupportedChangesServiceFactory, {Workspaces}"),
            Load($"{Roslyn}.Formatting.Rules.DefaultFormattingRuleFactoryService, {Workspaces}"),
            Load($"{Roslyn}.Host.DefaultAnalyzerAssemblyLoaderProvider, {Workspaces}"),
            Load($"{Roslyn}.Host.DefaultFallbackAnalyzerConfigOptionsProvider, {Workspaces}"),
            Load($"{Roslyn}.Host.DefaultPersistentStorageConfiguration, {Workspaces}"),
            Load($"{Roslyn}.Host.DefaultWorkspaceConfigurationService, {Workspaces}"),
            Load($"{Roslyn}.Host.DefaultWorkspaceEventListenerServiceFactory, {Workspaces}"),
            Load($"{Roslyn}.Host.DefaultWorkspaceStatusService, {Workspaces}"),
            Load($"{Roslyn}.Host.DocumentationProviderService, {Workspaces}"),
            Load($"{Roslyn}.Host.TaskSchedulerProvider, {Workspaces}"),
            Load($"{Roslyn}.Host.TemporaryStorageService+Factory, {Workspaces}"),
            Load($"{Roslyn}.Host.TextFactoryService, {Workspaces}"),
            Load($"{Roslyn}.Host.WorkspaceAsynchronousOperationListenerProvider, {Workspaces}"),
            Load($"{Roslyn}.Options.GlobalOptionService, {Workspaces}"),
            Load($"{Roslyn}.Options.LegacyGlobalOptionService+WorkspaceService, {Workspaces}"),
            Load($"{Roslyn}.Options.LegacyGlobalOptionService, {Workspaces}"),
            Load($"{Roslyn}.SemanticModelReuse.SemanticModelReuseWorkspaceServiceFactory, {Workspaces}"),
            Load($"{Roslyn}.Serialization.SerializerService+Factory, {Workspaces}"),
            Load($"{Roslyn}.Shared.TestHooks.AsynchronousOperationListenerProvider, {Workspaces}"),
            Load($"{Roslyn}.SolutionCrawler.DefaultDocumentTrackingService, {Workspaces}"),
            Load($"{Roslyn}.CSharp.AddImport.CSharpAddImportsService, {CSharpWorkspaces}"),
            Load($"{Roslyn}.CSharp.CaseCorrection.CSharpCaseCorrectionService, {CSharpWorkspaces}"),
            Load($"{Roslyn}.CSharp.CodeGeneration.CSharpSyntaxGenerator, {CSharpWorkspaces}"),
            Load($"{Roslyn}.CSharp.CodeGeneration.CSharpSyntaxGeneratorInternal, {CSharpWorkspaces}"),
            Load($"{Roslyn}.CSharp.CSharpCompilationFactoryService, {CSharpWorkspaces}"),
            Load($"{Roslyn}.CSharp.CSharpSemanticFactsServiceFactory, {CSharpWorkspaces}"),
            Load($"{Roslyn}.CSharp.CSharpSymbolDeclarationService, {CSharpWorkspaces}"),
            Load($"{Roslyn}.CSharp.CSharpSyntaxFactsServiceFactory, {CSharpWorkspaces}"),
            Load($"{Roslyn}.CSharp.CSharpSyntaxTreeFactoryServiceFactory, {CSharpWorkspaces}"),
            Load($"{Roslyn}.CSharp.Editing.CSharpImportAdder, {CSharpWorkspaces}"),
            Load($"{Roslyn}.CSharp.FindSymbols.CSharpDeclaredSymbolInfoFactoryService, {CSharpWorkspaces}"),
            Load($"{Roslyn}.CSharp.Formatting.CSharpFormattingService, {CSharpWorkspaces}"),
            Load($"{Roslyn}.CSharp.Formatting.CSharpSyntaxFormattingService+Factory, {CSharpWorkspaces}"),
            Load($"{Roslyn}.CSharp.GeneratedCodeRecognition.CSharpGeneratedCodeRecognitionService, {CSharpWorkspaces}"),
            Load($"{Roslyn}.CSharp.LanguageService.CSharpSyntaxKindsServiceFactory, {CSharpWorkspaces}"),
            Load($"{Roslyn}.CSharp.SemanticModelReuse.CSharpSemanticModelReuseLanguageService, {CSharpWorkspaces}"),
            Load($"{Roslyn}.CSharp.Serialization.CSharpOptionsSerializationService, {CSharpWorkspaces}"),
            Load($"{Roslyn}.CSharp.Simplification.CSharpSimplificationService, {CSharpWorkspaces}"),
        ];

    private static Type Load([DynamicallyAccessedMembers(PublicConstructors)] string name) =>
        Type.GetType(name, throwOnError: true)!;
}
