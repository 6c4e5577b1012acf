"""Chooses what a service does with its memory, as C# templates.

$m is the memory, $K the type of `id` and $T the type of `value`. A read ends with `HIT(answer);` or `MISS;`.
services.py defines the other placeholders.
"""
from collections import namedtuple

Behavior = namedtuple("Behavior", "kind type write read worker creation", defaults=("", "new()"))
Container = namedtuple("Container", "type puts lookups fills creation", defaults=((), "new()"))

DICTIONARY_LOOKUPS = ["if ($m.TryGetValue(id, out var found)) HIT(found);", "if ($m.ContainsKey(id)) HIT($m[id]);"]
KEYED = [
    Container("Dictionary<$K, $T>", ["$m[id] = value;", "$m.TryAdd(id, value);"], DICTIONARY_LOOKUPS),
    Container("ConcurrentDictionary<$K, $T>", ["$m[id] = value;", "$m.AddOrUpdate(id, value, (_, _) => value);"], DICTIONARY_LOOKUPS,
              ["HIT($m.GetOrAdd(id, _ => %s));", "if (!$m.TryGetValue(id, out var value)) { value = %s; $m[id] = value; } HIT(value);"]),
    Container("List<($K Id, $T Value)>", ["$m.RemoveAll(entry => entry.Id == id); $m.Add((id, value));", "$m.Insert(0, (id, value));"],
              ["foreach (var entry in $m) { if (entry.Id == id) HIT(entry.Value); }",
               "var index = $m.FindIndex(entry => entry.Id == id); if (index >= 0) HIT($m[index].Value);",
               "if ($m.Any(entry => entry.Id == id)) HIT($m.First(entry => entry.Id == id).Value);"]),
    Container("IMemoryCache", ["$m.Set($key, value);", "$m.Set($key, value, TimeSpan.FromHours(2));"],
              ["if ($m.TryGetValue($key, out $T? found)) HIT(found);", "var found = $m.Get<$T?>($key); if (found != null) HIT(found);"],
              ["HIT($m.GetOrCreate($key, _ => %s));"], "new MemoryCache(new MemoryCacheOptions())"),
]
SCALAR = Container("$T?", ["$m = value;"], ["if ($m != null) HIT($m);", "if ($m is {} found) HIT(found);"], ["HIT($m ??= %s);"], "null")
SET = Container("HashSet<$K>", ["$m.Add(id);"], ["if ($m.Contains(id)) HIT(id);"])
QUEUES = [
    ("Channel<($K, $T)>", "Channel.CreateUnbounded<($K, $T)>()", "$m.Writer.TryWrite((id, value));",
     "await foreach (var job in $m.Reader.ReadAllAsync(token)) { %s }"),
    ("ConcurrentQueue<($K, $T)>", "new()", "$m.Enqueue((id, value));",
     "while (!token.IsCancellationRequested) { while ($m.TryDequeue(out var job)) { %s } await Task.Delay(200, token); }"),
]
READ_FILE = "if (!File.Exists($path)) MISS; var value = $load;"
POLL_FILES = """while (!token.IsCancellationRequested) { foreach (var file in Directory.GetFiles("$name")) { var id = $file_id;
    try { %s } catch (Exception error) when (error is IOException or JsonException) { continue; } } await Task.Delay(200, token); }"""


def choose_behavior(random, is_harmless):
    harmless = [_choose_cache] * 5 + [_choose_pool, _choose_scratch, _choose_token, _choose_cursor, _choose_subscribers]
    choices = harmless if is_harmless else [_choose_state] * 7 + [_choose_callback]
    return _choose_queue(random, is_harmless) if random.random() < 0.16 else random.choice(choices)(random)


def _guard(container, code):
    return f"lock ($m) {{ {code} }}" if container.type.startswith(("Dictionary", "List", "HashSet")) else code


def _choose_state(random):
    container = random.choice([*KEYED, *KEYED, SCALAR, SET])
    kind, extra = random.choice([("memory only", "")] * 3 + [("memory with an audit log", 'File.AppendAllText("$name.log", $"{id}\\n");')])
    lookup, miss = random.choice(container.lookups), random.choice(["MISS;"] * 4 + ["throw new KeyNotFoundException();"])
    read = f"{_guard(container, lookup)} {miss}"
    if lookup.startswith("if ($m.") and random.random() < 0.5:
        read = _guard(container, lookup.replace("if (", "if (!").replace("HIT", f"{miss} HIT"))
    return Behavior(kind, container.type, f"{_guard(container, random.choice(container.puts))} {extra}", read, "", container.creation)


def _choose_cache(random):
    kind = random.choice(["read-through", "write-through", "memoized"])
    is_memoized = kind == "memoized"
    container = random.choice(KEYED if is_memoized else [*KEYED, *KEYED, SCALAR, SET])
    put, lookup = (_guard(container, random.choice(choices)) for choices in (container.puts, container.lookups))
    read = f"{lookup} {'var value = $compute;' if is_memoized else READ_FILE} {put} HIT(value);"
    if container is SET:
        read = f"{lookup} if (!File.Exists($path)) MISS; {put} HIT(id);"
    elif container.fills and random.random() < 0.5:
        read = random.choice(container.fills) % ("$compute" if is_memoized else "$load_sync")
    # A record is written only once, so that no copy of it can become stale.
    write = f"if (!File.Exists($path)) {{ $save; {put if kind == 'write-through' else ''} }}"
    return Behavior(kind, container.type, write, read, "", container.creation)


def _choose_scratch(random):
    container, fill, item = random.choice([
        ("List<$T>", "$m.Clear(); $m.Add(value);", "$m[0]"),
        ("Dictionary<$K, $T>", "$m[id] = value;", "$m[id]"),
    ])
    return Behavior("scratch data", container, f"lock ($m) {{ {fill} Files.Write($path, {item}); }}", f"{READ_FILE} HIT(value);")


def _choose_token(random):
    fetch = random.choice(["if ($m != null) HIT($m); %s $m = $load; HIT($m);", "if ($m == null) { %s $m = $load; } HIT($m);"])
    read = fetch % "if (!File.Exists($path)) MISS;"
    return Behavior("value that is fetched again", SCALAR.type, "if (!File.Exists($path)) $save;", read, "", SCALAR.creation)


def _choose_callback(random):
    read = random.choice(["if ($m.TryGetValue(id, out var found)) HIT(found());", "if ($m.ContainsKey(id)) HIT($m[id].Invoke());"])
    return Behavior("callback that a route calls", "ConcurrentDictionary<$K, Func<$T>>", "$m[id] = () => value;", f"{read} MISS;")


def _choose_cursor(random):
    result = '$"$name/done/{id}"'
    container, is_new, mark = random.choice([
        ("List<$K>", "!$m.Contains(id)", "$m.Add(id);"),
        ("Dictionary<$K, DateTime>", "!$m.ContainsKey(id)", "$m[id] = DateTime.UtcNow;"),
    ])
    worker = POLL_FILES % f"if ({is_new}) {{ Files.Write({result}, $load); {mark} }}"
    return Behavior("cursor of a worker", container, "$save;", f"if (!File.Exists({result})) MISS; HIT(Files.Read({result}));", worker)


def _choose_subscribers(random):
    """A request waits for a message. The shared folder is the broker, from which the worker of each process receives."""
    source, subscriber, send = random.choice([
        ("TaskCompletionSource<$T>", "signal", "subscriber.TrySetResult"),
        ("Action<$T>", "item => signal.TrySetResult(item)", "subscriber"),
    ])
    read = f"var signal = new TaskCompletionSource<$T>(); $m[id] = {subscriber}; if (!signal.Task.Wait(2000)) MISS; HIT(signal.Task.Result);"
    worker = POLL_FILES % f"if ($m.TryRemove(id, out var subscriber)) {send}($load);"
    return Behavior("subscribers that a broker feeds", f"ConcurrentDictionary<$K, {source}>", "$save;", read, worker)


def _choose_pool(random):
    name, take, give = random.choice([("Bag", "TryTake", "Add"), ("Queue", "TryDequeue", "Enqueue"), ("Stack", "TryPop", "Push")])
    rent = random.choice([f"if (!$m.{take}(out var buffer)) buffer = new MemoryStream();",
                          f"var buffer = $m.{take}(out var spare) ? spare : new MemoryStream();"])
    use = "JsonSerializer.Serialize(buffer, value, Files.Json); File.WriteAllBytes($path, buffer.ToArray());"
    write = f"{rent} try {{ {use} }} finally {{ buffer.SetLength(0); $m.{give}(buffer); }}"
    return Behavior("pool", f"Concurrent{name}<MemoryStream>", write, f"{READ_FILE} HIT(value);")


def _choose_queue(random, is_refilled):
    queue, creation, put, loop = random.choice(QUEUES)
    result = '$"$name/done/{id}"'
    work = f'var (id, value) = job; while (File.Exists("maintenance")) await Task.Delay(200, token); Files.Write({result}, value);'
    read = f"if (!File.Exists({result})) MISS; HIT(Files.Read({result}));"
    if not is_refilled:
        return Behavior("queue", queue, put, read, loop % work, creation)
    refill = f'foreach (var file in Directory.GetFiles("$name")) {{ var id = $file_id; var value = $load; {put} }} '
    return Behavior("refilled queue", queue, f"$save; {put}", read, refill + loop % f"{work} File.Delete($path);", creation)
