using Mono.Cecil;
using Spof.ReferenceAssemblies;

// Build-time tool: creates the reference assemblies of well-known libraries that are bundled with spof.
// Arguments: the path of project.assets.json, a file that lists the project's references, and the output folder.
var packages = RestoredLibraryPackage.ReadAll(args[0]);
var references = File.ReadAllLines(args[1]);
var output = args[2];
if (Directory.Exists(output))
{
    Directory.Delete(output, recursive: true);
}

using var resolver = new DefaultAssemblyResolver();
foreach (var folder in references.Concat(packages.SelectMany(p => p.Assemblies)).Select(Path.GetDirectoryName).Distinct())
{
    resolver.AddSearchDirectory(folder);
}

// Bundle the libraries and every package whose types appear in their public API.
var byId = packages.ToLookup(p => p.Id, StringComparer.OrdinalIgnoreCase);
var byAssembly = packages
    .SelectMany(p => p.Assemblies, (p, a) => (Package: p, Name: Path.GetFileNameWithoutExtension(a)))
    .DistinctBy(p => p.Name)
    .ToDictionary(p => p.Name, p => p.Package);
var shipped = new HashSet<RestoredLibraryPackage>();
var pending = new Queue<RestoredLibraryPackage>(packages.Where(p => p.IsLibrary));
while (pending.TryDequeue(out var package))
{
    if (shipped.Add(package))
    {
        foreach (var assembly in package.Assemblies)
        {
            var path = Path.Combine(output, GetOutputFileName(package, assembly));
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            var referencedAssemblyNames = ReferenceAssemblyWriter.Write(assembly, resolver, path);
            foreach (var mentioned in referencedAssemblyNames.Where(byAssembly.ContainsKey))
            {
                pending.Enqueue(byAssembly[mentioned]);
            }
        }
    }
}

foreach (var declared in PackageStubs.PackageIdsByStubAssembly.Keys)
{
    var compiled = Path.Combine(output, declared + ".tmp");
    Declarations.Compile(Path.Combine("Declarations", declared + ".cs"), references, compiled);
    ReferenceAssemblyWriter.Write(compiled, resolver, Path.Combine(output, declared + ".dll"));
    File.Delete(compiled);
}

File.WriteAllText(Path.Combine(output, "THIRD-PARTY-NOTICES.txt"), ThirdPartyNotices.Generate(shipped, "Licenses"));

// The index has one package per line: ID, version, assemblies and dependency IDs.
var shippedIds = shipped.Select(p => p.Id).Concat(PackageStubs.MergedPackages.Keys).ToHashSet(StringComparer.OrdinalIgnoreCase);
var packageLines = shipped.Select(p =>
    FormatIndexLine(p.Id, p.Version, p.Assemblies.Select(a => GetOutputFileName(p, a)), GetBundledDependencies(p.DependencyIds))
);
var stubLines = PackageStubs.PackageIdsByStubAssembly.SelectMany(
    stub => stub.Value,
    (stub, id) =>
        FormatIndexLine(id, version: "0", [stub.Key + ".dll"], PackageStubs.ImpliedDependencies.GetValueOrDefault(id, []))
);
var dependencyOnlyLines = PackageStubs
    .ImpliedDependencies.Where(p => !PackageStubs.PackageIdsByStubAssembly.ContainsKey(p.Key))
    .Select(p => FormatIndexLine(p.Key, version: "", assemblies: [], p.Value));
var mergedLines = PackageStubs.MergedPackages.Select(p => FormatIndexLine(p.Key, version: "0", assemblies: [], [p.Value]));
var lines = packageLines.Concat(stubLines).Concat(mergedLines).Concat(dependencyOnlyLines);
File.WriteAllLines(Path.Combine(output, "index.txt"), lines.Order(StringComparer.Ordinal));

static string FormatIndexLine(string id, string version, IEnumerable<string> assemblies, IEnumerable<string> dependencyIds) =>
    string.Join('\t', id, version, string.Join(',', assemblies), string.Join(',', dependencyIds));

// Each additional version of a library is written to a subfolder.
string GetOutputFileName(RestoredLibraryPackage package, string assembly) =>
    Path.Combine(package == byId[package.Id].First() ? "" : package.Version, Path.GetFileName(assembly));

// A dependency that is not bundled may itself depend on a bundled package.
IEnumerable<string> GetBundledDependencies(IEnumerable<string> dependencies) =>
    dependencies
        .SelectMany(d => shippedIds.Contains(d) ? [d] : byId[d].SelectMany(p => GetBundledDependencies(p.DependencyIds)))
        .Distinct();
