using Mono.Cecil;
using Spof.Libraries;

// Arguments: project.assets.json, a list of the assemblies that the project compiles against, and where to write.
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

// The libraries, and the packages whose types their public surfaces mention.
var byId = packages.ToLookup(p => p.Id, StringComparer.OrdinalIgnoreCase);
var byAssembly = packages
    .SelectMany(p => p.Assemblies, (p, a) => (Package: p, Name: Path.GetFileNameWithoutExtension(a)))
    .DistinctBy(p => p.Name)
    .ToDictionary(p => p.Name, p => p.Package);
var shipped = new HashSet<RestoredPackage>();
var open = new Queue<RestoredPackage>(packages.Where(p => p.IsLibrary));
while (open.TryDequeue(out var package))
{
    if (shipped.Add(package))
    {
        foreach (var assembly in package.Assemblies)
        {
            var path = Path.Combine(output, FileOf(package, assembly));
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            foreach (var mentioned in ReferenceAssembly.Write(assembly, resolver, path).Where(byAssembly.ContainsKey))
            {
                open.Enqueue(byAssembly[mentioned]);
            }
        }
    }
}

foreach (var declared in StandIns.Declared.Keys)
{
    Declarations.Compile(Path.Combine("Declarations", declared + ".cs"), references, Path.Combine(output, declared + ".dll"));
}

File.WriteAllText(Path.Combine(output, "THIRD-PARTY-NOTICES.txt"), Notices.Write(shipped, "Licences"));

// One package a line: id, version, assemblies, and the packages that come with it.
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

// The second version of a library lies in a folder of its own.
string FileOf(RestoredPackage package, string assembly) =>
    Path.Combine(package == byId[package.Id].First() ? "" : package.Version, Path.GetFileName(assembly));

// What is not shipped itself may bring something that is.
IEnumerable<string> Brought(IEnumerable<string> dependencies) =>
    dependencies.SelectMany(d => shippedIds.Contains(d) ? [d] : byId[d].SelectMany(p => Brought(p.Dependencies))).Distinct();
