// The setting "Example" names a method, such as "Good.Web.KeepState". The method registers its services and maps its routes.
var builder = WebApplication.CreateBuilder();
builder.Logging.SetMinimumLevel(LogLevel.Warning);

var names = builder.Configuration["Example"]!.Split('.');
var method = Type.GetType($"StateExamples.{names[0]}.{names[1]}", throwOnError: true)!.GetMethod(names[2])!;
var result = method.Invoke(null, [builder])!;
var app = result is Task<WebApplication> pending ? await pending : (WebApplication)result;
app.Run();
