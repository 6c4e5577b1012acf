using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;

namespace FixesUnderFailure;

/// <summary>SPOF4004: only the instance that has issued a cookie can read it.</summary>
public static class LocalKeys
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        builder.Services.AddStackExchangeRedisCache(options =>
            options.Configuration = builder.Configuration.GetConnectionString("Cache")
        );
        builder.Services.AddAuthentication().AddCookie();
        var app = builder.Build();
        app.MapGet("/sign-in", async (HttpResponse response) =>
        {
            await response.HttpContext.SignInAsync(new(new ClaimsIdentity("test")));
            return response.Headers.SetCookie.ToString().Split(';')[0];
        });
        app.MapGet("/run", (ClaimsPrincipal user) => user.Identity!.IsAuthenticated ? "ok" : "signed out");
        return app;
    }
}
