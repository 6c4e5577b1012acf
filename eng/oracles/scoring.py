"""Helpers shared by the scoring scripts."""
import json
import re
import shlex
import subprocess
import sys


def run_json(tool, *arguments):
    """Runs the tool, which is a command line, and returns its JSON output. Exits if the output is not JSON."""
    run = subprocess.run([*shlex.split(tool), *map(str, arguments), "--format", "json"], capture_output=True, encoding="utf-8", check=False)
    try:
        return json.loads(run.stdout)
    except json.JSONDecodeError:
        sys.exit(f"spof {' '.join(map(str, arguments))}: exit code {run.returncode}\n{run.stderr}")


def split_segments(path):
    """Returns the segments of a route template in lower case."""
    return [segment for segment in path.lower().split("/") if segment]


def erase_parameters(segment):
    """Replaces each parameter in a segment with {}, because its name and constraints do not identify the route."""
    return re.sub(r"\{(?:[^{}]|\{\{|\}\})*\}", "{}", segment)


def format_share(part, whole):
    """Returns a ratio with two decimals, or a dash if there is nothing to divide by."""
    return f"{part / whole:.2f}" if whole else "-"
