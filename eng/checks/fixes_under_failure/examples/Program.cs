// The first argument names a method, such as "Redis.UseSentinel". The method registers its services and maps the route "/run".
var names = args[0].Split('.');
var method = Type.GetType($"GoodExamples.{names[0]}", throwOnError: true)!.GetMethod(names[1])!;

var builder = WebApplication.CreateBuilder();
builder.Logging.AddFilter((category, _) => category == "Microsoft.Hosting.Lifetime");
var result = method.Invoke(null, [builder])!;
var app = result is Task<WebApplication> pending ? await pending : (WebApplication)result;
app.Run();
