using Mono.Cecil;
using Spof.Libraries;

// Arguments: the path of project.assets.json, a file that lists the project's references, and the output folder.
var (packages, references, output) = (RestoredPackage.ReadAll(args[0]), File.ReadAllLines(args[1]), args[2]);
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
var shipped = new HashSet<RestoredPackage>();
var pending = new Queue<RestoredPackage>(packages.Where(p => p.IsLibrary));
while (pending.TryDequeue(out var package))
{
    if (shipped.Add(package))
    {
        foreach (var assembly in package.Assemblies)
        {
            var path = Path.Combine(output, FileOf(package, assembly));
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            foreach (var mentioned in ReferenceAssembly.Write(assembly, resolver, path).Where(byAssembly.ContainsKey))
            {
                pending.Enqueue(byAssembly[mentioned]);
            }
        }
    }
}

foreach (var declared in StandIns.Declared.Keys)
{
    Declarations.Compile(Path.Combine("Declarations", declared + ".cs"), references, Path.Combine(output, declared + ".dll"));
}

File.WriteAllText(Path.Combine(output, "THIRD-PARTY-NOTICES.txt"), Notices.Write(shipped, "Licences"));

// The index has one package per line: ID, version, assemblies and dependency IDs.
var shippedIds = shipped.Select(p => p.Id).ToHashSet(StringComparer.OrdinalIgnoreCase);
var lines = shipped
    .Select(p => Line(p.Id, p.Version, p.Assemblies.Select(a => FileOf(p, a)), Brought(p.Dependencies)))
    .Concat(
        StandIns.Declared.SelectMany(
            d => d.Value,
            (d, id) => Line(id, "0", [d.Key + ".dll"], StandIns.Brings.GetValueOrDefault(id, []))
        )
    )
    .Concat(StandIns.Brings.Where(b => !StandIns.Declared.ContainsKey(b.Key)).Select(b => Line(b.Key, "", [], b.Value)));
File.WriteAllLines(Path.Combine(output, "index.txt"), lines.Order(StringComparer.Ordinal));

static string Line(string id, string version, IEnumerable<string> assemblies, IEnumerable<string> brings) =>
    string.Join('\t', id, version, string.Join(',', assemblies), string.Join(',', brings));

// Each additional version of a library is written to a subfolder.
string FileOf(RestoredPackage package, string assembly) =>
    Path.Combine(package == byId[package.Id].First() ? "" : package.Version, Path.GetFileName(assembly));

// A dependency that is not bundled may itself depend on a bundled package.
IEnumerable<string> Brought(IEnumerable<string> dependencies) =>
    dependencies.SelectMany(d => shippedIds.Contains(d) ? [d] : byId[d].SelectMany(p => Brought(p.Dependencies))).Distinct();
