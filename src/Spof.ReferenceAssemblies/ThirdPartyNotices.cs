namespace Spof.ReferenceAssemblies;

/// <summary>Generates the copyright and license notices for the reference assemblies that are bundled with the tool.</summary>
internal static class ThirdPartyNotices
{
    private const string Preamble = """
        spof reads calls against the libraries below. It brings reference assemblies of them along: what is public of them, without the bodies
        of their methods. They are the work of others and come under their licenses, whose texts follow the list.

        It runs with Microsoft.Build.Framework, Microsoft.Build.Locator, Microsoft.Build.Utilities.Core, Microsoft.CodeAnalysis,
        Microsoft.CodeAnalysis.CSharp, Microsoft.NET.StringTools, Microsoft.VisualStudio.SolutionPersistence, System.CommandLine,
        Microsoft.Bcl.Cryptography and, where it needs no installed one, the .NET runtime: MIT. © Microsoft
        Corporation. All rights reserved; NuGet.Frameworks, NuGet.Versioning: Apache-2.0. © Microsoft Corporation. All rights reserved;
        Microsoft.Extensions.AI.Abstractions: MIT.
        © Microsoft Corporation. All rights reserved; ModelContextProtocol.Core: Apache-2.0. © Model Context Protocol a Series of LF Projects, LLC;
        StructuredLogger: MIT. Kirill Osenkov, Microsoft; YamlDotNet: MIT. Copyright (c) Antoine Aubry and contributors;
        StreamJsonRpc, Microsoft.VisualStudio.Threading, Microsoft.VisualStudio.Validation: MIT. © Microsoft Corporation. All rights reserved;
        Nerdbank.MessagePack, Nerdbank.Streams: MIT. © Andrew Arnott. All rights reserved; PolyType: MIT. Eirik Tsarpalis;
        MessagePack, MessagePack.Annotations: MIT. © Yoshifumi Kawai and contributors. All rights reserved;
        Spectre.Console, Spectre.Console.Ansi: MIT. Patrik Svensson, Phil Scott, Nils Andresen, Cédric Luthi;
        Newtonsoft.Json: MIT. Copyright © James Newton-King 2008;
        Microsoft.CodeAnalysis.Workspaces, Microsoft.CodeAnalysis.CSharp.Workspaces, System.Composition.AttributedModel,
        System.Composition.Convention, System.Composition.Hosting, System.Composition.Runtime, System.Composition.TypedParts,
        Microsoft.Extensions.Configuration, Microsoft.Extensions.Configuration.FileExtensions,
        Microsoft.Extensions.Configuration.Json, Microsoft.Extensions.Configuration.UserSecrets,
        Microsoft.Extensions.FileProviders.Physical, Microsoft.Extensions.FileSystemGlobbing,
        Microsoft.IdentityModel.Abstractions, Microsoft.IdentityModel.JsonWebTokens, Microsoft.IdentityModel.Logging, Microsoft.IdentityModel.Tokens,
        Microsoft.OpenApi: MIT. © Microsoft Corporation. All rights reserved; Humanizer: MIT. Copyright © .NET Foundation and Contributors;
        DiffPlex: Apache-2.0. Matthew Manela; JsonPath.Net, Json.More: MIT. Greg Dennis;
        ICSharpCode.Decompiler: MIT. Copyright 2011-2026 AlphaSierraPapa;
        Mono.Cecil, Mono.Cecil.Mdb, Mono.Cecil.Pdb, Mono.Cecil.Rocks: MIT. Jb Evain;
        Markdig, Tomlyn: BSD-2-Clause. Copyright (c) Alexandre Mutel.
        """;

    /// <summary>The licenses of packages whose manifests have no license expression, keyed by package ID.</summary>
    private static readonly Dictionary<string, string> ManuallyVerifiedLicenses = new()
    {
        ["starkbank-ecdsa"] = "MIT",
        ["Stripe.net"] = "Apache-2.0",
    };

    /// <summary>Returns the text of the third-party notices file.</summary>
    /// <param name="packages">The bundled packages.</param>
    /// <param name="licenseFolder">The folder that contains the texts of the approved licenses.</param>
    /// <exception cref="InvalidOperationException">The license of a package is not approved.</exception>
    public static string Generate(IEnumerable<RestoredLibraryPackage> packages, string licenseFolder)
    {
        var licensed = packages
            .OrderBy(p => p.Id, StringComparer.OrdinalIgnoreCase)
            .ThenBy(p => p.Version, StringComparer.Ordinal)
            .Select(p => (Package: p, License: GetLicenseId(p, licenseFolder)))
            .ToArray();
        var list = licensed.Select(l =>
            $"{l.Package.Id} {l.Package.Version}: {l.License}. {GetCopyrightHolder(l.Package)}. {l.Package.FindManifestElement("projectUrl")?.Value}"
        );
        var texts = licensed
            .Select(l => l.License)
            // Markdig is listed in the preamble, and its license requires the full text.
            .Append("BSD-2-Clause")
            .Distinct()
            .Order(StringComparer.Ordinal)
            .Select(l => $"{new string('-', 80)}\n{l}\n\n{File.ReadAllText(GetLicenseTextPath(l, licenseFolder))}");
        return $"{Preamble}\n\n{string.Join('\n', list)}\n\n{string.Join('\n', texts)}";
    }

    private static string GetLicenseId(RestoredLibraryPackage package, string licenseFolder)
    {
        // If the license expression offers a choice, use the first license.
        var license = ManuallyVerifiedLicenses.GetValueOrDefault(package.Id)
            ?? package.FindManifestElement("license")?.Value.Split(" OR ")[0];
        return license is not null && File.Exists(GetLicenseTextPath(license, licenseFolder))
            ? license
            : throw new InvalidOperationException(
                $"{package.Id}: the license '{license}' is not among those that let its assemblies travel with the tool. Read it first."
            );
    }

    private static string GetLicenseTextPath(string license, string licenseFolder) =>
        Path.Combine(licenseFolder, license + ".txt");

    private static string GetCopyrightHolder(RestoredLibraryPackage package) =>
        (package.FindManifestElement("copyright") ?? package.FindManifestElement("authors"))!.Value.Trim().TrimEnd('.');
}
