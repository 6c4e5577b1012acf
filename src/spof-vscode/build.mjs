// Builds artifacts/vscode/spof.vsix. The version and the repository URL come from Directory.Build.props.
import { createVSIX } from "@vscode/vsce";
import { build } from "esbuild";
import { copyFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";

const source = import.meta.dirname;
const repository = join(source, "..", "..");
const output = join(repository, "artifacts", "vscode");
const content = join(output, "content");

rmSync(output, { recursive: true, force: true });
const { metafile } = await build({
  absWorkingDir: source,
  entryPoints: ["src/extension.ts"],
  outdir: content,
  bundle: true,
  platform: "node",
  // The extension runs in the Node.js of the oldest supported editor.
  target: "node22",
  external: ["vscode"],
  metafile: true,
});
writeManifest();
writeThirdPartyNotices(Object.keys(metafile.inputs));
for (const file of ["LICENSE", "docs/icon.png", "src/spof-vscode/README.md"]) {
  copyFileSync(join(repository, file), join(content, basename(file)));
}

await createVSIX({ cwd: content, packagePath: join(output, "spof.vsix"), dependencies: false });

function writeManifest() {
  const { scripts, dependencies, devDependencies, devEngines, ...manifest } = JSON.parse(readFileSync(join(source, "package.json"), "utf8"));
  manifest.version = readBuildProperty("Version");
  manifest.repository = { type: "git", url: process.env.RepositoryUrl || readBuildProperty("RepositoryUrl") };
  manifest.files = ["**"];
  writeFileSync(join(content, "package.json"), JSON.stringify(manifest, null, 2));
}

function readBuildProperty(name) {
  const properties = readFileSync(join(repository, "Directory.Build.props"), "utf8");
  return properties.match(`>([^<>]+)</${name}>`)[1];
}

/** Collects the license of each package that is part of the bundle. */
function writeThirdPartyNotices(bundledFiles) {
  const packageFolders = new Set(bundledFiles.flatMap((file) => file.match(/^.*node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []));
  const notices = [...packageFolders].map((folder) => {
    const license = readdirSync(join(source, folder)).find((file) => /^licen[cs]e/i.test(file));
    return `${basename(folder)}\n\n${readFileSync(join(source, folder, license), "utf8")}`;
  });
  writeFileSync(join(content, "ThirdPartyNotices.txt"), notices.join("\n\n"));
}
