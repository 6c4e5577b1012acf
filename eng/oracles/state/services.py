"""Generates services: gives each behavior names, types, a holder for its memory, and endpoints."""
import json
import re
from collections import namedtuple
from random import Random
from string import Template

from .behaviors import SCALAR, SET, choose_behavior

Service = namedtuple("Service", "name description source url body is_meant_harmless")

NOUNS = "Cache Orders Sessions Lookup Pending Memo Carts Pool Tokens Backlog Accounts Recent Entries Bookings Prices Jobs".split()
ROLES = "Cache Store Registry Manager Repository Provider Tracker".split()
KEYS = {"string": "k17", "int": 17, "Guid": "3f2504e0-4f89-41d3-9a0c-0305e82c3301"}
HASH = 'SHA256.HashData(Encoding.UTF8.GetBytes($"{id}"))'
TEXT = f"Convert.ToHexString({HASH})"
RECORD = "public record $Item(string Name, int Amount);"
CLASS = "public class $Item { public string? Name {get;set;} }"
# The description, the type, its declaration, a value to post, and a value that is computed from the key.
ELEMENTS = [
    ("string", "string", "", "blue", TEXT),
    ("number", "long", "", 42, f"BitConverter.ToInt64({HASH})"),
    ("Guid", "Guid", "", KEYS["Guid"], f"new Guid({HASH}[..16])"),
    ("record", "$Item", RECORD, {"name": "blue", "amount": 3}, f"new $Item({TEXT}, 1)"),
    ("class", "$Item", CLASS, {"name": "blue"}, f"new $Item {{Name = {TEXT}}}"),
    ("tuple", "(string, int)", "", {"item1": "blue", "item2": 3}, f"({TEXT}, 1)"),
    ("strings", "List<string>", "", ["blue", "red"], f"{TEXT}.Split('A').ToList()"),
    ("records", "List<$Item>", RECORD, [{"name": "blue", "amount": 3}], f"{TEXT}.Split('A').Select(s => new $Item(s, 1)).ToList()"),
]
HEADER = """using System.Collections.Concurrent; using System.Security.Cryptography; using System.Text; using System.Text.Json;
    using System.Threading.Channels; using Microsoft.AspNetCore.Mvc; using Microsoft.Extensions.Caching.Memory; namespace Shop.$name;"""
FILES = """static class Files { public static readonly JsonSerializerOptions Json = new() {IncludeFields = true};
    public static $T Read(string path) => JsonSerializer.Deserialize<$T>(File.ReadAllText(path), Json)!;
    public static void Write(string path, $T value) => File.WriteAllText(path, JsonSerializer.Serialize(value, Json)); }"""
# Expressions that load and save a record. The last pair is asynchronous.
STORAGE = [("Files.Read($path)", "Files.Write($path, value)")] + [
    (f"JsonSerializer.Deserialize<$T>({wait}File.ReadAllText{suffix}($path), Files.Json)!",
     f"{wait}File.WriteAllText{suffix}($path, JsonSerializer.Serialize(value, Files.Json))")
    for wait, suffix in [("", ""), ("await ", "Async")]
]
SYNC = {"async": "", "await": "", "Void": "void", "Found": "$T?", "Result": "IResult"}
ASYNC = {"async": "async", "await": "await", "Void": "Task", "Found": "Task<$T?>", "Result": "Task<IResult>"}


class Layout:
    """The code around a behavior. `write`, `read` and `worker` are the statements of the outermost layer so far."""

    def __init__(self, behavior, holder, indirection):
        self.write, self.read, self.worker = behavior.write, behavior.read, behavior.worker
        self.types, self.registrations, self.locals, self.parameters = [], [], [], []
        self.memory = "$field"
        if holder == "captured local" and indirection in ("direct", "helper method"):
            self.locals.append(f"{behavior.type} $field = {behavior.creation};")
            self.locals += self._extract_methods("") if indirection != "direct" else []
        elif holder == "DI singleton" and indirection == "direct" and behavior.type == "IMemoryCache":
            self.parameters = ["IMemoryCache $field"]
        else:
            self._add_owner(behavior, holder, indirection)

    def _extract_methods(self, target, modifiers=""):
        """Moves the statements into methods that are called on `target`, and returns the methods."""
        methods = [f"{modifiers} $async $Void $Put($K id, $T value) {{ {self.write} }}",
                   f"{modifiers} $async $Found $Get($K id) {{ {_expand_returns(self.read, '%s', 'null')} }}"]
        self.write = f"$await {target}$Put(id, value);"
        self.read = f"var result = $await {target}$Get(id); if (result is null) MISS; HIT(result);"
        if self.worker:
            methods.append(f"{modifiers} async Task RunAsync(CancellationToken token) {{ {self.worker} }}")
            self.worker = f"await {target}RunAsync(token);"
        return methods

    def _add_owner(self, behavior, holder, indirection):
        static = "static" if holder == "static" else ""
        has_instance = not static or indirection in ("interface", "second service")
        target, head, contract, creation = "$owner." if has_instance else "$Owner.", "$Owner", "$Owner", behavior.creation
        if holder == "DI singleton" and behavior.type == "IMemoryCache":
            head, creation = "$Owner(IMemoryCache memory)", "memory"
        field = f"{static} {'' if behavior.type == SCALAR.type else 'readonly'} {behavior.type}"
        if indirection == "direct":
            self.memory, members = f"{target}$Field", [f"public {field} $Field = {creation};"]
        else:
            methods = self._extract_methods(target, "public" if has_instance else "public static")
            self.memory, members = "_$field", [f"private {field} _$field = {creation};", *methods]
        if indirection == "interface":
            head, contract, run = f"{head} : I$Owner", "I$Owner", "Task RunAsync(CancellationToken token);" if self.worker else ""
            self.types.append(f"public interface I$Owner {{ $Void $Put($K id, $T value); $Found $Get($K id); {run} }}")
        self.types.append(f"public {'sealed' if has_instance else 'static'} class {head} {{ {' '.join(members)} }}")
        if holder == "captured local":
            self.locals.append(f"{contract} $owner = new $Owner();")
        elif has_instance:
            self._inject("Transient" if static else "Singleton", "$owner", *dict.fromkeys([contract, "$Owner"]))
        if indirection == "second service":
            self.types.append(f"public class ${{Item}}Service($Owner $owner) {{ {' '.join(self._extract_methods('service.', 'public'))} }}")
            if holder == "captured local":
                self.locals.append("var service = new ${Item}Service($owner);")
            else:
                self._inject("Transient" if self.worker else "Scoped", "service", "${Item}Service")

    def _inject(self, lifetime, variable, *types):
        self.registrations.append(f"services.Add{lifetime}<{', '.join(types)}>();")
        self.parameters = [f"{types[0]} {variable}"]

    def add_entry_points(self, api):
        """Adds the worker, the endpoints, and the module that the program calls."""
        injected = "".join(self.parameters)
        if self.worker and self.locals:
            self.locals.append(f"var token = app.Lifetime.ApplicationStopping; _ = Task.Run(async () => {{ {self.worker} }});")
        elif self.worker:
            self.registrations.append("services.AddHostedService<${Item}Worker>();")
            self.types.append(f"""public class ${{Item}}Worker({injected}) : BackgroundService {{
                protected override async Task ExecuteAsync(CancellationToken token) {{ {self.worker} }} }}""")
        handlers = [("Post", "$K id, $from_body $T value", f"{self.write} return Results.Ok();"),
                    ("Get", "$K id", _expand_returns(self.read, "Results.Ok(%s)", "Results.NotFound()"))]
        if api == "controller":
            actions = " ".join(f"[Http{verb}] public $async $Result {verb}({inputs}) {{ {body} }}" for verb, inputs, body in handlers)
            self.types.append(f"""[ApiController, Route("$name/{{id}}")]
                public class ${{Item}}Controller({injected}) : ControllerBase {{ {actions} }}""")
        else:
            for verb, inputs, body in handlers:
                self.locals.append(f'app.Map{verb}("/$name/{{id}}", $async ({", ".join([inputs, *self.parameters])}) => {{ {body} }});')
        self.types.append(f"""public static class Module {{
            public static void Register(IServiceCollection services) {{ {' '.join(self.registrations)} }}
            public static void Map(WebApplication app) {{ {' '.join(self.locals)} }} }}""")


def generate_services(seed, count):
    """Returns services of which half are meant to be harmless. A service depends only on the seed and its number."""
    return [_generate_service(Random(f"{seed}/{number}"), f"S{number:03}", number % 2 == 0) for number in range(1, count + 1)]


def _generate_service(random, name, is_harmless):
    behavior, key = choose_behavior(random, is_harmless), random.choice(list(KEYS))
    label, element, declaration, value, compute = (key, key, "", KEYS[key], "") if behavior.type == SET.type else random.choice(ELEMENTS)
    holder = random.choice(["static", "DI singleton"] * 2 + ["captured local"])
    indirection = random.choice(["direct", "helper method", "interface", "second service"])
    api = "minimal API" if holder == "captured local" else random.choice(["minimal API", "controller"])
    layout = Layout(behavior, holder, indirection)
    layout.add_entry_points(api)
    words = {**_choose_words(random, behavior, key), "name": name, "T": element, "compute": compute, "m": layout.memory}
    words["from_body"] = "" if label == "tuple" else "[FromBody]"  # C# cannot parse an attribute before a tuple type in a lambda.
    source = _expand(" ".join([HEADER, declaration, *layout.types]), words)
    if api == "controller":
        source = re.sub(r"\bFile\.", "System.IO.File.", source)  # ControllerBase has a method of this name.
    source += " " + _expand(FILES, words) if "Files." in source else ""
    variant = [behavior.kind, f"{behavior.type} $Owner.$Field", label, holder, indirection, api, words["async"] or "sync"]
    return Service(name, _expand(", ".join(variant), words), _format(source), f"/{name}/{KEYS[key]}", json.dumps(value), is_harmless)


def _choose_words(random, behavior, key):
    """Returns values for the placeholders. Names are independent of the behavior, so many of them mislead."""
    field, role, is_async = random.choice(NOUNS), random.choice(ROLES), random.random() < 0.5
    item = random.choice(["Order", "Quote", "Profile", "Ticket", "Snapshot", "Invoice", "Thumbnail", "Session"])
    put, get = random.choice(["Save", "Put", "Remember", "Submit"]), random.choice(["Find", "Get", "Load", "Resolve"])
    (load, save), suffix = (STORAGE[-1], "Async") if is_async else (random.choice(STORAGE[:-1]), "")
    return (ASYNC if is_async else SYNC) | {
        "Field": field, "field": field.lower(), "Item": item, "Owner": item + role, "owner": item.lower() + role, "K": key,
        "Put": put + suffix, "Get": get + suffix, "load": load, "save": save, "load_sync": random.choice(STORAGE[:-1])[0],
        "key": random.choice(['$"$name:{id}"', '"$name:" + id']),
        "path": '"$name/current"' if behavior.type == SCALAR.type else '$"$name/{id}"',
        "file_id": "Path.GetFileName(file)" if key == "string" else "$K.Parse(Path.GetFileName(file))",
    }


def _expand_returns(code, hit, miss):
    return re.sub(r"HIT\((.*?)\);", lambda match: f"return {hit % match[1]};", code).replace("MISS", f"return {miss}")


def _expand(text, words):
    expanded = Template(text).safe_substitute(words)
    return text if expanded == text else _expand(expanded, words)


def _format(source):
    """Puts each statement on its own indented line. Only braces that have a space before or after their content form a block."""
    lines, depth = [], 0
    for line in re.split(r"(?<=[;{]) |(?<= }) | (?={ |})", " ".join(source.split())):
        depth -= line.startswith("}")
        lines.append("    " * depth + line + "\n")
        depth += line == "{"
    return "".join(lines)
