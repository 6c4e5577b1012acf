import { spawn } from "cross-spawn";
import { homedir } from "node:os";
import { join, resolve } from "node:path";
import * as vscode from "vscode";

const packageId = "SpofAnalyzers.Tool";

/** A program and its first arguments. */
export type Command = [program: string, ...args: string[]];

/** A command that makes the tool available, and the question that the user must confirm first. */
export interface Installation {
  question: string;
  button: string;
  command: Command;
  folder: string;
}

/** Starts a command. Unlike Node's own function, this also starts the batch files that .NET installs on Windows. */
export function startProcess([program, ...args]: Command, folder: string) {
  return spawn(program, args, { cwd: folder, windowsHide: true });
}

/**
 * Finds the command that runs spof in a folder: the setting, the local tool manifest, PATH or the global tools, in this order.
 * @param version The version to install if no tool is found.
 * @returns The command, or the installation that is needed first.
 * @throws If the setting names a program that does not run.
 */
export async function findTool(folder: vscode.Uri, version: string): Promise<Command | Installation> {
  const configuredPath = vscode.workspace.getConfiguration("spof", folder).get<string>("path");
  if (configuredPath) {
    const command: Command = [resolve(folder.fsPath, configuredPath)];
    if (await canRun(command, folder.fsPath)) {
      return command;
    }

    throw new Error(`Cannot run '${command[0]}'. Correct or clear the setting spof.path.`);
  }

  if (await isInToolManifest(folder.fsPath)) {
    return findLocalTool(folder.fsPath);
  }

  return findGlobalTool(folder.fsPath, version);
}

/**
 * Runs an installation in a terminal, where the user can follow it.
 * @throws If the command fails.
 */
export async function install({ button, command: [program, ...args], folder }: Installation): Promise<void> {
  const execution = new vscode.ProcessExecution(program, args, { cwd: folder });
  const task = new vscode.Task({ type: "process" }, vscode.TaskScope.Workspace, button, "spof", execution);
  const exitCode = await new Promise<number | undefined>((resolve, reject) => {
    const listener = vscode.tasks.onDidEndTaskProcess((event) => {
      if (event.execution.task.source === task.source) {
        listener.dispose();
        resolve(event.exitCode);
      }
    });
    vscode.tasks.executeTask(task).then(undefined, reject);
  });
  if (exitCode !== 0) {
    throw new Error("The installation of spof failed. It requires the .NET 11 SDK. See the terminal for details.");
  }
}

async function findLocalTool(folder: string): Promise<Command | Installation> {
  const command: Command = ["dotnet", "tool", "run", "spof", "--"];
  if (await canRun(command, folder)) {
    return command;
  }

  return {
    question: "spof is in the tool manifest, but it is not restored.",
    button: "Restore tools",
    command: ["dotnet", "tool", "restore"],
    folder,
  };
}

async function findGlobalTool(folder: string, version: string): Promise<Command | Installation> {
  const globalTool = join(process.env.DOTNET_CLI_HOME || homedir(), ".dotnet", "tools", "spof");
  for (const program of ["spof", globalTool]) {
    if (await canRun([program], folder)) {
      return [program];
    }
  }

  return {
    question: "spof is not installed. Install it as a global .NET tool?",
    button: "Install spof",
    command: ["dotnet", "tool", "install", "--global", packageId, "--version", version],
    // The nuget.config of a workspace must not choose the source of a global tool.
    folder: homedir(),
  };
}

async function isInToolManifest(folder: string): Promise<boolean> {
  const tools = await readOutput(["dotnet", "tool", "list", "--local"], folder);
  return tools?.toLowerCase().includes(packageId.toLowerCase() + " ") ?? false;
}

async function canRun(command: Command, folder: string): Promise<boolean> {
  return (await readOutput([...command, "--version"], folder)) !== undefined;
}

/** Returns the standard output of a command, or undefined if the command does not exist or fails. */
function readOutput(command: Command, folder: string): Promise<string | undefined> {
  return new Promise((resolve) => {
    const child = startProcess(command, folder);
    let output = "";
    child.stdin?.end();
    child.stderr?.resume();
    child.stdout?.on("data", (text) => (output += text));
    child.on("error", () => resolve(undefined));
    child.on("close", (exitCode) => resolve(exitCode === 0 ? output : undefined));
  });
}
