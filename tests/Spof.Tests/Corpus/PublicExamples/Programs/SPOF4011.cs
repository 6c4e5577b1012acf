global using Microsoft.AspNetCore.Mvc;

//# SPOF4011 | A profile picture is saved under the content root
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllers();
var app = builder.Build();
app.MapControllers();
app.Run();

[ApiController]
public class PortraitsController(IWebHostEnvironment env) : ControllerBase
{
    [HttpPost("/portraits")]
    public async Task<IActionResult> Post(IFormFile file)
    {
        var name = Guid.NewGuid() + Path.GetExtension(file.FileName);
        var path = Path.Combine(env.ContentRootPath, "wwwroot", "media", "portraits", name);
        using (var target = new FileStream(path, FileMode.Create, FileAccess.Write))
        {
            await file.CopyToAsync(target);
        }
        return Ok(new { path });
    }
}

//# SPOF4011 | A static helper saves uploaded audio under the current directory
var builder = WebApplication.CreateBuilder(args);
var app = builder.Build();
app.MapPost("/songs", (IFormFile file) => Disk.KeepAsync(file)).DisableAntiforgery();
app.Run();

static class Folders { public const string Songs = "Songs"; }
static class Disk
{
    public static async Task<string> KeepAsync(IFormFile file)
    {
        var path = Path.Combine(Environment.CurrentDirectory, Folders.Songs, file.FileName);
        await using var target = new FileStream(path, FileMode.Create);
        await file.CopyToAsync(target);
        return path;
    }
}

//# SPOF4011 | now none | Registration creates the JSON files that hold the records of a user
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllers();
var app = builder.Build();
app.MapControllers();
app.Run();

[ApiController]
public class MembersController(IWebHostEnvironment env) : ControllerBase
{
    [HttpPost("/members/{login}")]
    public IActionResult Register(string login)
    {
        var folder = Path.Combine(env.ContentRootPath, "Data", "Members", login.Replace(".", "_"));
        Directory.CreateDirectory(folder);
        foreach (var name in new[] { "notes.json", "contacts.json" })
        {
            var path = Path.Combine(folder, name);
            if (!System.IO.File.Exists(path)) System.IO.File.WriteAllText(path, "[]");
        }
        return Ok();
    }
}

//# SPOF4011 | A service copies the photo of a new article into wwwroot synchronously
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped<Articles>();
var app = builder.Build();
app.MapPost("/articles", ([FromForm] NewArticle article, Articles articles) => articles.Add(article)).DisableAntiforgery();
app.Run();

public class NewArticle { public IFormFile? Picture { get; set; } }
public class Articles(IWebHostEnvironment env)
{
    public string? Add(NewArticle article)
    {
        if (article.Picture == null) return null;
        var folder = Path.Combine(env.ContentRootPath, "wwwroot/pictures");
        Directory.CreateDirectory(folder);
        using FileStream target = new(Path.Combine(folder, article.Picture.FileName), FileMode.Create);
        article.Picture.CopyTo(target);
        return $"pictures/{article.Picture.FileName}";
    }
}

//# SPOF4011 | A generated image is kept in the web root and its address is returned
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllers();
var app = builder.Build();
app.MapControllers();
app.Run();

[ApiController]
public class EmblemsController(IWebHostEnvironment env) : ControllerBase
{
    [HttpPost("/emblems/{id}")]
    public async Task<string> Post(int id, [FromBody] string encoded)
    {
        var root = env.WebRootPath ?? Path.Combine(env.ContentRootPath, "wwwroot");
        var folder = Path.Combine(root, "images", "emblems");
        Directory.CreateDirectory(folder);
        var name = $"emblem_{id}.png";
        await System.IO.File.WriteAllBytesAsync(Path.Combine(folder, name), Convert.FromBase64String(encoded));
        return "/images/emblems/" + name;
    }
}

//# none | An upload is copied to the temporary folder
var builder = WebApplication.CreateBuilder(args);
var app = builder.Build();
app.MapPost("/measure", async (IFormFile file) => (await file.ToDiskAsync()).Length).DisableAntiforgery();
app.Run();

static class Uploads
{
    public static async Task<FileInfo> ToDiskAsync(this IFormFile file)
    {
        var folder = Path.GetTempPath();
        var copy = new FileInfo($"{folder}/{file.FileName}");
        await using (var target = copy.Create()) await file.CopyToAsync(target);
        return copy;
    }
}

//# none | Downloaded pictures are cached in the web root
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllers();
builder.Services.AddHttpClient();
var app = builder.Build();
app.MapControllers();
app.Run();

[ApiController]
public class FacesController(IWebHostEnvironment env, HttpClient http) : ControllerBase
{
    [HttpGet("/faces/{id}")]
    public async Task<IActionResult> Get(int id)
    {
        var folder = Path.Combine(env.WebRootPath, "cache", "faces");
        Directory.CreateDirectory(folder);
        var path = Path.Combine(folder, $"{id}.webp");
        if (System.IO.File.Exists(path)) return File(await System.IO.File.ReadAllBytesAsync(path), "image/webp");
        var bytes = await http.GetByteArrayAsync($"https://faces.example.com/{id}");
        await System.IO.File.WriteAllBytesAsync(path, bytes);
        return File(bytes, "image/webp");
    }
}

//# none | Inline middleware appends each request to a text log
var builder = WebApplication.CreateBuilder(args);
var app = builder.Build();
app.Use(async (context, next) =>
{
    await using (var stream = File.Open("log.txt", FileMode.Append, FileAccess.Write))
    await using (var writer = new StreamWriter(stream))
        await writer.WriteLineAsync($"{context.Request.Method} {context.Request.Path}");
    await next();
});
app.Run();

//# none | A request log lies in a folder that is named for uploads
var builder = WebApplication.CreateBuilder(args);
var app = builder.Build();
app.UseMiddleware<Tracing>();
app.Run();

class Tracing
{
    private readonly RequestDelegate next;
    private readonly string file;
    public Tracing(RequestDelegate next, IWebHostEnvironment env)
    {
        this.next = next;
        var folder = Path.Combine(env.ContentRootPath, "uploads");
        Directory.CreateDirectory(folder);
        file = Path.Combine(folder, "log.txt");
    }
    public async Task InvokeAsync(HttpContext context)
    {
        await File.AppendAllTextAsync(file, context.Request.Path + "\n");
        await next(context);
    }
}

//# none | Middleware appends visits to a file beside the program
var builder = WebApplication.CreateBuilder(args);
var app = builder.Build();
app.UseMiddleware<Visits>();
app.Run();

class Visits(RequestDelegate next)
{
    public async Task InvokeAsync(HttpContext context)
    {
        var path = Path.Combine(AppDomain.CurrentDomain.BaseDirectory, "VisitLog.txt");
        await File.AppendAllTextAsync(path, $"{DateTime.Now} {context.Request.Path}{Environment.NewLine}");
        await next(context);
    }
}
